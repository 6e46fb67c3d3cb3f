import type { ReactElement } from "react";
import { Route, Switch } from "wouter";
import { NotFound } from "../../controls/not-found.tsx";
import { AnswerPage } from "./answer-page.tsx";
import { BoardPage } from "./board-page.tsx";
import { ComparePage } from "./compare/compare-page.tsx";
import { DesignList } from "./design-list.tsx";
import { NewRoundPage } from "./new-round-page.tsx";
import { RoundPage } from "./round-page.tsx";
import { SharedPage } from "./shared-page.tsx";

export function Routes(): ReactElement {
  return (
    <Switch>
      <Route path="/designs" component={DesignList} />
      <Route path="/designs/shared/*?">
        {({ "*": packed = "" }) => <SharedPage key={packed} packed={packed} />}
      </Route>
      <Route path="/designs/:slug">{({ slug }) => <BoardPage key={slug} slug={slug} />}</Route>
      <Route path="/designs/:slug/answer">
        {({ slug }) => <AnswerPage key={slug} slug={slug} />}
      </Route>
      <Route path="/designs/:slug/compare">
        {({ slug }) => <ComparePage key={slug} slug={slug} />}
      </Route>
      <Route path="/designs/:slug/round">{({ slug }) => <NewRoundPage slug={slug} />}</Route>
      <Route path="/rounds/:id">{({ id }) => <RoundPage key={id} id={id} />}</Route>
      <Route component={NotFound} />
    </Switch>
  );
}
