import peer from "ngeohash";

export const note = "does not check ranges";

export const { encode, neighbors } = peer;
