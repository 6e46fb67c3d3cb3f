import Peer from "latlon-geohash";

export const note = "has no cover";
export const only = ["encodes", "neighbors"];

export const { encode, neighbours: neighbors } = Peer;
