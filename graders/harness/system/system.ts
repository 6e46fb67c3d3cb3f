import type { Infra } from "../../kit/infra.ts";
import { describeCause } from "./cause.ts";
import type { Deployment } from "./datacenter.ts";
import type { Model } from "./model.ts";
import type { Request } from "./request.ts";
import type { World } from "./world.ts";

/** An answer that breaks a rule of the statement. */
export interface WrongAnswer {
  readonly rule: number;
  /** The request that shows it, where a trace then ends. Or what was checked, in words. */
  readonly about: Request | string;
  readonly expected: string;
  readonly actual: string;
}

/** The people who use a system in one run. They know what they were told, and what they should have been. */
export interface Users {
  /** Called when the run has ended. Scenarios and acts are judged by the same code. */
  wrongAnswers(): Iterable<WrongAnswer>;
  /**
   * Sends a late copy of an earlier request. Without this method, the copy goes straight to the
   * world, which is enough for users who judge by `world.requestsTo` alone.
   */
  replay?(request: Request): void;
}

/** What the code of a step or an act works with. */
export interface Scene<Service, People> {
  readonly world: World<Service>;
  readonly users: People;
}

/** The data that every act starts with. The service owns its schema, so it goes in through requests. */
export interface Data<Service, People> {
  /** Starts the requests. Nothing limits them, and nothing fails. */
  readonly load: (scene: Scene<Service, People>) => void;
  /** How long they, and the jobs that they start, get. */
  readonly forMs: number;
  /** Replaces the system's `extend` while the data loads. */
  readonly extend?: (infra: Infra) => object;
}

/** A whole system, as a spec describes it. */
export interface System<Service, People extends Users> {
  /** Its size in acts, where that is not the usual one. */
  readonly model?: Partial<Model>;
  /** What the service gets besides `Infra`, built on it. It is called at every boot. */
  readonly extend?: (infra: Infra) => object;
  /** The users of one run. In an act, `earlier` are those who loaded the data: read them, never change them. */
  readonly users: (world: World<Service>, earlier: People | undefined) => People;
  readonly data: Data<Service, People>;
}

/** A system with the code that is judged. */
export interface Deployed<Service, People extends Users> extends System<Service, People> {
  readonly load: Deployment["load"];
  /** Whether scenarios meet hardships, and instances have a capacity: from `judgeVersion` 2 on. */
  readonly isStrict?: boolean;
}

/** What a failure says of a wrong answer. */
export function describeWrongAnswer({ rule, about, expected, actual }: WrongAnswer): {
  what: string;
  expected: string;
  actual: string;
} {
  const subject =
    typeof about === "string"
      ? about
      : describeCause({ origin: about.method, input: about.args, isOpen: false });
  return { what: `${subject}, by rule ${rule}`, expected, actual };
}
