import type { ReactElement } from "react";
import type { ExampleRun } from "../../../../../graders/katas/index.ts";
import type { Language } from "../../../../../graders/model/index.ts";
import { CodeBlock } from "../../../../ui/markdown/code-block.tsx";
import { Banner } from "../../../../ui/parts/banner.tsx";
import { clip } from "../../../../ui/report/clip.ts";
import { OutcomePill } from "../../../../ui/report/outcome-pill.tsx";
import type { Run } from "../use-run.ts";
import { RunStatus } from "./run-status.tsx";

interface Props {
  readonly source: string;
  readonly language: Language;
  readonly run: Run<ExampleRun>;
}

export function ExamplesPanel({ source, language, run }: Props): ReactElement {
  if (source === "") return <p>This kata has no examples.</p>;
  return (
    <>
      <RunStatus run={run} text="Running the examples…" />
      <div role="status">{run.result && <Outcome {...run.result} />}</div>
      <p className="soft">
        Make these tests pass from top to bottom. They are not scored, and you see whatever your
        code prints with <code>{language === "python" ? "print" : "console.log"}</code>.
      </p>
      <CodeBlock code={source} language={language} />
    </>
  );
}

function Outcome({ tests, problem, output }: ExampleRun): ReactElement {
  const passed = tests.filter(({ failure }) => failure === undefined).length;
  const isDone =
    problem === undefined && tests.every(({ failure, polish }) => failure === undefined || polish);
  return (
    <>
      <Banner tone={isDone ? "good" : "bad"}>
        <p>
          <strong>
            {problem === undefined
              ? `${passed} of ${tests.length} examples pass.`
              : "The examples could not run."}
          </strong>{" "}
          {isDone && passed < tests.length && "The rest is polish, which can wait. "}
          {isDone && "Next, choose Grade, which tries far more inputs."}
        </p>
      </Banner>
      {problem && <pre>{clip(problem)}</pre>}
      {tests.map(({ name, failure, polish = false }, at) => (
        <div key={at} className="entry">
          <OutcomePill outcome={failure === undefined ? "held" : "violated"} polish={polish} />{" "}
          {name}
          {failure && <pre className="problem">{clip(failure)}</pre>}
        </div>
      ))}
      {output.trim() !== "" && (
        <div className="entry">
          Your code printed:<pre>{clip(output)}</pre>
        </div>
      )}
    </>
  );
}
