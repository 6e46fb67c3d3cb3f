import { Controller, type DiskCall } from "./controller.ts";
import { type DiskOptions, FaultyFile } from "./faulty-file.ts";

/**
 * A directory of files in memory. It works reliably on its own; `everyCrashPoint` and
 * `everyIoError` make it fail. A stub declares only the methods that its kata offers.
 */
export class FaultyDisk {
  readonly #options: DiskOptions;
  readonly #controller = new Controller();
  readonly #files = new Map<string, FaultyFile>();

  constructor(options: DiskOptions = {}) {
    this.#options = options;
  }

  /** File names, sorted as strings. */
  list(): string[] {
    this.#controller.pass("in", "list");
    return [...this.#files.keys()].sort();
  }

  /** Makes an empty file, atomically and durably. Names have 1–100 characters of `a-z0-9._-`. */
  create(name: string): FaultyFile {
    this.#controller.pass("just before", "create");
    if (!/^[a-z0-9._-]{1,100}$/.test(name)) throw new Error(`bad file name: ${name}`);
    if (this.#files.has(name)) throw new Error(`${name} already exists`);
    const file = this.file(name);
    this.#controller.note("create", file);
    this.#controller.pass("just after", "create");
    return file;
  }

  /** Throws if there is no such file. */
  open(name: string): FaultyFile {
    this.#controller.pass("in", "open");
    const file = this.#existing(name);
    this.#controller.note("open", file);
    return file;
  }

  /** Removes a file, atomically and durably. It can no longer be used. */
  remove(name: string): void {
    this.#controller.pass("just before", "remove");
    const file = this.#existing(name);
    this.#files.delete(name);
    FaultyFile.markRemoved(file);
    this.#controller.note("remove", file);
    this.#controller.pass("just after", "remove");
  }

  /** For the spec: the file of this name, created if needed. It never fails and is not recorded. */
  file(name: string): FaultyFile {
    return this.#files.get(name) ?? this.#add(name);
  }

  /** For the spec: all files, oldest first. */
  get files(): FaultyFile[] {
    return [...this.#files.values()];
  }

  /** For the spec: runs `action`, and returns the calls that it made on the disk and its files. */
  record(action: () => unknown): DiskCall[] {
    const calls: DiskCall[] = (this.#controller.calls = []);
    try {
      action();
    } finally {
      this.#controller.calls = undefined;
    }
    return calls;
  }

  /** @internal */
  static controllerOf(disk: FaultyDisk): Controller {
    return disk.#controller;
  }

  /** @internal A new disk whose files hold `survivors`, all of it durable. */
  static reboot(disk: FaultyDisk, survivors: (file: FaultyFile) => Uint8Array): FaultyDisk {
    const next = new FaultyDisk(disk.#options);
    for (const [name, file] of disk.#files) next.#add(name, survivors(file));
    return next;
  }

  #add(name: string, bytes?: Uint8Array): FaultyFile {
    const file = new FaultyFile(name, this.#controller, this.#options, bytes);
    this.#files.set(name, file);
    return file;
  }

  #existing(name: string): FaultyFile {
    const file = this.#files.get(name);
    if (file === undefined) throw new Error(`${name} does not exist`);
    return file;
  }
}
