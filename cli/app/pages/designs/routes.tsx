import type { ReactElement } from "react";
import { Route, Switch } from "wouter";
import { NotFound } from "../../controls/not-found.tsx";
import { AnswerPages } from "../walk-through/answer-pages.tsx";
import { AnyRoundPage } from "./any-round-page.tsx";
import { BoardPage } from "./board-page.tsx";
import { ComparePage } from "./compare/compare-page.tsx";
import { DesignList } from "./design-list.tsx";
import { LeadPage } from "./friend/lead-page.tsx";
import { MessagePage } from "./friend/message-page.tsx";
import { NewRoundPage } from "./new-round-page.tsx";
import { OwnCopyPage } from "./own-copy-page.tsx";
import { RoundPage } from "./round-page.tsx";
import { SharedPage } from "./shared-page.tsx";
import { UnseenGate } from "./unseen-gate.tsx";

export function Routes(): ReactElement {
  return (
    <Switch>
      <Route path="/designs" component={DesignList} />
      <Route path="/designs/shared/file/:id">{({ id }) => <SharedPage key={id} id={id} />}</Route>
      <Route path="/designs/shared/*?">
        {({ "*": packed = "" }) => <SharedPage key={packed} packed={packed} />}
      </Route>
      <Route path="/designs/:slug">{({ slug }) => <BoardPage key={slug} slug={slug} />}</Route>
      <Route path="/designs/:slug/answer/:part?">
        {({ slug, part = "" }) => (
          <UnseenGate key={slug} slug={slug}>
            <AnswerPages slug={slug} part={part} />
          </UnseenGate>
        )}
      </Route>
      <Route path="/designs/:slug/answer/:part/mine/:fix?">
        {({ slug, part, fix }) => (
          <UnseenGate key={slug} slug={slug}>
            <OwnCopyPage slug={slug} part={part} fixId={fix} />
          </UnseenGate>
        )}
      </Route>
      <Route path="/designs/:slug/compare">
        {({ slug }) => <ComparePage key={slug} slug={slug} />}
      </Route>
      <Route path="/designs/:slug/round/:interviewer?">
        {({ slug, interviewer }) => <NewRoundPage slug={slug} interviewer={interviewer} />}
      </Route>
      <Route path="/rounds/new/:interviewer?">
        {({ interviewer }) => <AnyRoundPage interviewer={interviewer} />}
      </Route>
      <Route path="/interview" component={LeadPage} />
      <Route path="/interview/:packed">
        {({ packed }) => <MessagePage key={packed} packed={packed} />}
      </Route>
      <Route path="/rounds/:id">{({ id }) => <RoundPage key={id} id={id} />}</Route>
      <Route component={NotFound} />
    </Switch>
  );
}
