/** What a color says: passed, take care, failed, or look here. */
export type Tone = "good" | "warn" | "bad" | "strong";
