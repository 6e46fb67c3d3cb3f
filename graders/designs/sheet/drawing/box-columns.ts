export const BOX_COLUMNS = ["box", "kind", "machines", "shards", "copies", "shard key"] as const;
/** For a task that has regions. */
export const REGIONAL_BOX_COLUMNS = [...BOX_COLUMNS, "regions"] as const;
