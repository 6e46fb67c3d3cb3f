/** The store as scripts call it, and the map that it is compared with. */
import {
  type DiskCall,
  type DurableStore,
  FaultyDisk,
  type Step,
  type System,
  system,
  verbatim,
} from "kata/harness";
import type * as Stub from "../../../katas/databases/hash-index/stub.ts";
import type { Setup } from "./inputs.ts";

type Subject = typeof Stub;

const DISK = { syncsAppends: true, appendOnly: true };
export const newDisk = (): FaultyDisk => new FaultyDisk(DISK);

/** The store, with values as text. */
interface Store {
  put(key: string, value: string): void;
  get(key: string): string | undefined;
  delete(key: string): boolean;
  keys(): string[];
  size(): number;
  merge(): void;
}

interface DiskUse {
  readonly appends: DiskCall[];
  readonly reads: number;
  /** In all files, after the step. */
  readonly bytes: number;
}

function openStore({ HashIndexStore }: Subject, setup: Setup, directory: FaultyDisk): Store {
  const store = new HashIndexStore({ ...setup, directory });
  return {
    put(key, value) {
      store.put(key, toBytes(value));
    },
    get: (key) => store.get(key)?.reduce((text, byte) => text + String.fromCharCode(byte), ""),
    delete: (key) => store.delete(key),
    keys: () => store.keys().toSorted(),
    size: () => store.size,
    merge() {
      store.merge();
    },
  };
}

/** A view into a larger buffer, as a Node.js `Buffer` often is. */
function toBytes(text: string): Uint8Array {
  const bytes = new Uint8Array(text.length + 2).fill(0xee).subarray(1, -1);
  for (let i = 0; i < text.length; i += 1) bytes[i] = text.charCodeAt(i);
  return bytes;
}

export function model(map = new Map<string, string>()): Store & { reopen(): void } {
  return {
    put: (key, value) => void map.set(key, value),
    get: (key) => map.get(key),
    delete: (key) => map.delete(key),
    keys: () => [...map.keys()].sort(),
    size: () => map.size,
    merge: () => undefined,
    reopen: () => undefined,
  };
}

export function scripted(subject: Subject, diskFor = newDisk): System<Subject, Setup> {
  return system(subject, (exports, setup: Setup) => {
    const disk = diskFor();
    return () => openStore(exports, setup, disk);
  });
}

export function durable(subject: Subject, setup: Setup): DurableStore<Store, Store> {
  return {
    disk: DISK,
    open: (disk) => openStore(subject, setup, disk),
    model,
    contents: (store) => Object.fromEntries(store.keys().map((key) => [key, store.get(key)])),
  };
}

/** Answers each step with what it did to the disk. */
export function observed(subject: Subject, setup: Setup): (step: Step) => DiskUse {
  const disk = newDisk();
  const play = scripted(subject, () => disk).subject(subject, setup);
  return (step) => {
    const calls = disk.record(() => play(step));
    const appends = calls.filter(({ method }) => method === "append");
    const reads = calls.filter(({ method }) => method === "read").length;
    const bytes = disk.files.reduce((sum, { size }) => sum + size, 0);
    const shown = `appends: ${appends.length}, reads: ${reads}, bytes on disk: ${bytes}`;
    return { ...verbatim(shown), appends, reads, bytes };
  };
}
