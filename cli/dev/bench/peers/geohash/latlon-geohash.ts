import Peer from "latlon-geohash";

export const { encode, neighbours: neighbors } = Peer;
