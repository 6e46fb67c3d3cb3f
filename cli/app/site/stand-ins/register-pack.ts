/** A site has its own packs. Their paths would mean nothing in an exported workspace. */
export function registerPack(): void {}
