import type { ReactNode } from "react";
import { Link, Route, Switch } from "wouter";
import { HistoryReport } from "../../../ui/progress/history-report.tsx";
import { HrefContext } from "../../../ui/progress/page-link.tsx";
import { ProgressReport } from "../../../ui/progress/progress-report.tsx";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { NotFound } from "../../controls/not-found.tsx";
import { useData, useWorkspace } from "../../data/use-workspace.ts";
import { NextStepCard } from "../today/next-step-card.tsx";

export function Routes(): ReactNode {
  return (
    <HrefContext value={(kind, name) => `#${ADDRESS[kind](name)}`}>
      <Switch>
        <Route path={ADDRESS.progress} component={Overview} />
        <Route path="/progress/katas/*?">
          {({ "*": slug }: { "*"?: string }) => <History slug={slug} />}
        </Route>
        <Route component={NotFound} />
      </Switch>
    </HrefContext>
  );
}

function Overview(): ReactNode {
  const progress = useData(["progress", "overview"], (it) => it.progress.overview());
  const { storage } = useWorkspace();
  return (
    <div className="page">
      <title>Progress · kata</title>
      <h1>Progress</h1>
      {progress.isEmpty ? (
        <>
          <p className="lead">
            Nothing to show yet. Every lesson, design, kata, mock interview and card appears here by
            itself, so that you can see which chapters need work.
          </p>
          <NextStepCard step={progress.step} />
        </>
      ) : (
        <>
          <p className="lead">
            {storage === undefined
              ? "Your work here and in the terminal."
              : "Your work in this browser, where a kata is solved without a check of its time and memory budgets."}{" "}
            For every attempt and grade, see{" "}
            <Link href={ADDRESS.history}>your katas over time</Link>.
          </p>
          <ProgressReport progress={progress} />
        </>
      )}
    </div>
  );
}

function History({ slug }: { readonly slug: string | undefined }): ReactNode {
  const katas = useData(["progress", "history"], (it) => it.progress.history());
  return (
    <div className="page">
      <title>Your katas over time · kata</title>
      <h1>Your katas over time</h1>
      <p className="lead">
        <Link href={ADDRESS.progress}>Back to all progress</Link>
      </p>
      <HistoryReport katas={katas.filter(({ kata }) => !slug || kata === slug)} />
    </div>
  );
}
