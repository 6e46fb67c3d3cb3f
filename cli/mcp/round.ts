import { KataError } from "../../graders/model/index.ts";
import {
  assistedTime,
  completeSheet,
  refusal,
  type Session,
  type SessionEvent,
  setupClockEvents,
  type SheetView,
  stamp,
  type UntimedEvent,
  viewSheet,
  resumeSession,
  snapshotsBefore,
} from "../../graders/rounds/index.ts";
import type { StoredRound } from "../workspace/api/rounds.ts";
import type { Host } from "./tool.ts";

/**
 * A mock design interview, loaded for one tool call. Every call reads it from disk, so the server can be killed at
 * any time.
 */
export class Round {
  readonly session: Session;
  readonly stored: StoredRound;
  readonly #host: Host;
  #savedSheet: string;

  private constructor(host: Host, stored: StoredRound, session: Session, sheet: string) {
    this.#host = host;
    this.stored = stored;
    this.session = session;
    this.#savedSheet = sheet;
  }

  /** @throws KataError `tool-refused`, `session-unreadable` */
  static async read(host: Host, id: string): Promise<Round> {
    const { rounds, designs, files } = host.workspace;
    const stored = await rounds.read({ id });
    const [started] = stored.events;
    const { system } = await designs.open({ system: started.setup.system, audience: "candidate" });
    const session = resumeSession(system, stored.events, stored.clockMs);
    const sheet = await files.read({ path: stored.sheetPath });
    if (sheet === null)
      throw refusal(
        `${stored.sheetPath} is missing`,
        "Ask the user to restore it, or to abandon the interview: kata mock --drop",
      );
    return new Round(host, stored, session, sheet);
  }

  /**
   * The mock interview that the assistant is leading.
   * @throws KataError `tool-refused`, `round-moved-on`
   */
  static async underWay(host: Host): Promise<Round> {
    if (host.appRound !== undefined) return await Round.#ledInApp(host, host.appRound);
    const { open } = await host.workspace.rounds.overview();
    if (open?.format !== "design")
      throw refusal(
        "no mock interview is under way",
        "If the user wants an interview, call start_round.",
      );
    const round = await Round.read(host, open.id);
    const { isAssisted, isInApp } = round.#requireNotDone().session;
    if (isAssisted && !isInApp) return round;
    throw refusal(
      isInApp
        ? "the user's model leads this interview, in the app"
        : "kata's own interviewer leads this interview, in the app or the terminal",
      "If the user wants you to take over, call start_round.",
    );
  }

  static async #ledInApp(host: Host, id: string): Promise<Round> {
    const round = (await Round.read(host, id)).#requireNotDone();
    if (round.isLedInApp) return round;
    throw new KataError("round-moved-on");
  }

  #requireNotDone(): this {
    if (!this.session.isDone) return this;
    throw refusal("the interview has ended", "Call finish_round for its result.");
  }

  /** Whether the interview is in progress, and led by the model in the app. */
  get isLedInApp(): boolean {
    return this.session.isInApp && !this.session.isDone && this.stored.state === "open";
  }

  get sheet(): SheetView {
    return viewSheet(completeSheet(this.session, this.#savedSheet));
  }

  /** Stamps each event with kata's clock, and applies it before the next is taken. */
  async log(untimed: Iterable<UntimedEvent>): Promise<SessionEvent[]> {
    const { session, stored } = this;
    const [position, epochMs] = [session.events.length, this.#host.now()];
    const at = assistedTime(session, epochMs);
    for (const event of untimed)
      for (const next of [...snapshotsBefore(session, event, this.sheet), event])
        session.apply(stamp({ ...next, epochMs }, at));
    for (const event of setupClockEvents(session, this.sheet))
      session.apply(stamp({ ...event, epochMs }, at));
    const events = session.events.slice(position);
    await this.#host.workspace.rounds.log({ id: stored.id, position, events });
    return events;
  }

  /** @throws KataError `tool-refused` if somebody else has saved the sheet since it was read */
  async saveSheet(text: string): Promise<void> {
    const path = this.stored.sheetPath;
    this.#savedSheet = await this.#host.workspace.files.write({
      path,
      text,
      base: this.#savedSheet,
    });
    if (this.#savedSheet !== text)
      throw refusal(
        "the candidate has just changed the board",
        "Call read_design, and draw again.",
      );
  }
}
