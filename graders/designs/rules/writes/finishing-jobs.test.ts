import { expect, test } from "vitest";
import { gradeEdited, judgeChanged } from "../../../fixtures/design-sheet.ts";
import { fails, findingsIn } from "../../../fixtures/findings.ts";

const CALL = "Client->>Tweet service: post";
const post = ({ call = CALL, ack = "ack=after", jobs = "" }) =>
  judgeChanged("twitter", {
    requests: {
      post: `${call}
        Tweet service->>Tweets DB: write tweets [id=uuid, key=same]
        Tweet service->>Kafka: send
        Tweet service-->>Client: 201
        Kafka-)Fan-out: deliver [${ack}]
        Fan-out->>Follows DB: read follows
        Fan-out->>Feed cache: write feeds [celebrity=pull]
        Fan-out->>Search index: write index`,
    },
    jobs,
  });

test.each([`loop until acknowledged\n${CALL}\nend`, `${CALL} [fail=retry]`])(
  "a client that resends repeats the message that precedes the reply: %j",
  (call) => expect(findingsIn(post({ call }), "crash")).toEqual([]),
);

test("one gap does not hide another", () => {
  expect(findingsIn(post({ ack: "ack=before" }), "crash")).toMatchObject([
    fails("dual-write"),
    fails("acknowledged-too-early"),
  ]);
});

test("a job that polls other rows may finish the work, if the author says so", () => {
  const jobs = "loop every 10s\nFan-out->>Tweets DB: read timers\nFan-out->>Kafka: send\nend";
  const crashesWith = (answer: string) => findingsIn(post({ jobs, ack: answer }), "crash");
  const picks = (value: string) =>
    `ack=before, postWriteFeedsStep=${value}, postWriteIndexStep=${value}`;
  expect(crashesWith("ack=before")).toMatchObject([
    { rule: "ask-finishing-job" },
    { rule: "ask-finishing-job" },
  ]);
  expect(crashesWith(picks("job.read-timers"))).toEqual([]);
  expect(crashesWith(picks("none"))[0]).toMatchObject(fails("dual-write"));
});

test("a workflow engine that calls services goes on after a crash", () => {
  const verdict = judgeChanged("twitter", {
    boxes: "| Flows | Temporal |",
    isUnsized: true,
    requests: {
      post: `${CALL}
        Tweet service->>Flows: start
        Flows->>Tweets DB: write tweets [id=uuid, key=same]
        Flows->>Follows DB: read follows
        Flows->>Feed cache: write feeds [celebrity=pull]
        Flows->>Search index: write index`,
    },
  });
  expect(verdict.boxes.find(({ name }) => name === "Flows")!.kind).toBe("worker");
  expect(findingsIn(verdict, "crash")).toEqual([]);
});

test("the ID of a row that each attempt creates again recognizes no retry", () => {
  const edits: [string, string][] = [
    ["write attempts [key=caller, onConflict=continue]", "write attempts [key=fresh]"],
  ];
  const retriesIn = () => findingsIn(gradeEdited("twitter", { edits }).design!, "retry");
  expect(retriesIn()).toMatchObject([fails("written-twice", { cause: "fresh" })]);
});

test("a poller that crashes before it marks its row finds the row again", () => {
  const { design } = gradeEdited("job-scheduler", {
    wrongDesign: "timer-in-another-store",
    edits: [],
  });
  expect(findingsIn(design!, "crash")).toMatchObject([
    { params: { request: "create", step: "write timers" } },
  ]);
});
