import type { RequestTo, Users, World, WrongAnswer } from "kata/harness/system";
import { hash32 } from "kata/kit";
import type { Service, Watching } from "../../../katas/systems/netflix-service/stub.ts";
import { Cdn } from "./cdn.ts";
import { pathsOf, stalls, wrongPlayback, type Playback, type Publish } from "./wrong-playback.ts";
import { wrongResumes, type Report } from "./wrong-resumes.ts";

/** Both are prime, so a viewer's positions jump back and forth, and no two are the same. */
const FILM_SECONDS = 7_919;
const JUMP_SECONDS = 3_001;

/** How somebody watches. By default, the player asks for all segments at once. */
interface Habits {
  readonly via?: number;
  /** The pause between one segment's arrival and the request for the next. */
  readonly gapMs?: number;
  /** Replaces the watching, if there is something to play. */
  readonly onStart?: (playback: Playback) => void;
}

/** The people who watch films through the CDN, and report how far they are. */
export class Viewers implements Users {
  readonly cdn: Cdn;
  readonly playbacks: Playback[] = [];
  readonly #world: World<Service>;
  readonly #earlier: World<Service> | undefined;

  constructor(world: World<Service>, earlier: Viewers | undefined) {
    this.cdn = new Cdn(world);
    this.#world = world;
    this.#earlier = earlier && earlier.#world;
  }

  /** A new viewer presses play. */
  watch(title: string, { via, gapMs, onStart }: Habits = {}): void {
    const onAnswer = (): void => {
      const paths = pathsOf(playback);
      if (paths.length === 0) return;
      if (onStart !== undefined) onStart(playback);
      else if (gapMs === undefined) this.loadAll(playback);
      else this.#stream(playback, 0, gapMs);
    };
    const user = `u${this.playbacks.length + 1}`;
    const play = this.#world.request("play", { user, title }, { via, onAnswer });
    const playback: Playback = { play, received: [] };
    this.playbacks.push(playback);
  }

  load(playback: Playback, index: number, onLoaded?: () => void): void {
    this.cdn.get(playback.play.result![index]!, (fetch) => {
      playback.received.push({ index, fetch });
      onLoaded?.();
    });
  }

  loadAll(playback: Playback): void {
    for (const index of pathsOf(playback).keys()) this.load(playback, index);
  }

  report(watching: Watching, sequence: number, via?: number): void {
    const offset = hash32(`${watching.user} ${watching.title}`, 0);
    const seconds = (offset + sequence * JUMP_SECONDS) % FILM_SECONDS;
    this.#world.request("progress", { ...watching, seconds, sequence }, { via });
  }

  replay({ method, args }: RequestTo<Service>): void {
    if (method === "publish") this.#world.request(method, args);
    if (method === "progress") this.#world.request(method, args);
  }

  *wrongAnswers(): Iterable<WrongAnswer> {
    const world = this.#world;
    const worlds = this.#earlier === undefined ? [world] : [this.#earlier, world];
    const publishes: Publish[] = worlds.flatMap((it) => it.requestsTo("publish"));
    for (const playback of this.playbacks) {
      const wrong = wrongPlayback(playback, publishes);
      if (wrong !== undefined) yield wrong;
    }
    // In an act, a slow fetch is a matter for the limit on latency.
    if (this.#earlier === undefined) yield* stalls(world.requestsTo("fetch"));
    const reports: Report[] = worlds.flatMap((it) => it.requestsTo("progress"));
    yield* wrongResumes(world.requestsTo("resume"), reports, world.faultTimesMs);
  }

  #stream(playback: Playback, index: number, gapMs: number): void {
    this.load(playback, index, () => {
      if (index + 1 === playback.play.result!.length) return;
      this.#world.after(gapMs, () => this.#stream(playback, index + 1, gapMs));
    });
  }
}
