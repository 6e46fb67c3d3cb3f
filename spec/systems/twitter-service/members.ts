import type { RequestTo, Users, World, WrongAnswer } from "kata/harness/system";
import type { Post, Service } from "../../../katas/systems/twitter-service/stub.ts";
import { History } from "./history.ts";
import { wrongPage } from "./wrong-page.ts";

interface Posting {
  readonly via?: number;
  /** Pads the text to this many characters. */
  readonly length?: number;
  /** The author opens their timeline as soon as the post is answered. */
  readonly thenReads?: boolean;
}

/** The people who follow, post and read. */
export class Members implements Users {
  /** Every `post` so far, those that loaded the data included. */
  readonly posts: RequestTo<Service, "post">[];
  readonly #follows: RequestTo<Service, "follow">[];
  readonly #world: World<Service>;

  constructor(world: World<Service>, earlier: Members | undefined) {
    this.#world = world;
    this.posts = [...(earlier?.posts ?? [])];
    this.#follows = earlier === undefined ? [] : [...earlier.#follows];
  }

  follow(user: string, targets: string[], via?: number): void {
    this.#follows.push(this.#world.request("follow", { user, targets }, { via }));
  }

  /** Texts repeat, so that only the `requestId` tells two posts apart. */
  post(author: string, posting: Posting = {}): void {
    const number = this.posts.length + 1;
    const text = (number % 3 === 0 ? "bye" : "hi").padEnd(posting.length ?? 0, ` ${number}`);
    this.send({ requestId: `r${number}`, author, text }, posting);
  }

  send(post: Post, { via, thenReads = false }: Posting): void {
    const onAnswer = (): void => {
      if (thenReads) this.read(post.author, via === undefined ? undefined : via + 1);
    };
    this.posts.push(this.#world.request("post", post, { via, onAnswer }));
  }

  replay({ method, args }: RequestTo<Service>): void {
    if (method === "post") this.send(args, {});
    if (method === "follow") this.follow(args.user, args.targets);
  }

  read(user: string, via?: number): void {
    this.#world.request("timeline", { user }, { via });
  }

  *wrongAnswers(): Iterable<WrongAnswer> {
    const history = new History(this.posts, this.#follows);
    for (const read of this.#world.requestsTo("timeline")) {
      const wrong = read.isAnswered ? wrongPage(read, history) : undefined;
      if (wrong !== undefined) yield wrong;
    }
  }
}
