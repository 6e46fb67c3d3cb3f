import type { ReactElement } from "react";
import { Route, Switch } from "wouter";
import { NotFound } from "../../controls/not-found.tsx";
import { onFirstUse } from "../../controls/on-first-use.ts";
import { DesignList } from "./design-list.tsx";
import { UnseenGate } from "./unseen-gate.tsx";

const AnswerPages = onFirstUse(
  async () => (await import("../walk-through/answer-pages.tsx")).AnswerPages,
);
const AnyRoundPage = onFirstUse(async () => (await import("./any-round-page.tsx")).AnyRoundPage);
const BoardPage = onFirstUse(async () => (await import("./board-page.tsx")).BoardPage);
const ComparePage = onFirstUse(
  async () => (await import("./compare/compare-page.tsx")).ComparePage,
);
const LeadPage = onFirstUse(async () => (await import("./friend/lead-page.tsx")).LeadPage);
const MessagePage = onFirstUse(async () => (await import("./friend/message-page.tsx")).MessagePage);
const NewRoundPage = onFirstUse(async () => (await import("./new-round-page.tsx")).NewRoundPage);
const OwnCopyPage = onFirstUse(async () => (await import("./own-copy-page.tsx")).OwnCopyPage);
const RoundPage = onFirstUse(async () => (await import("./round-page.tsx")).RoundPage);
const SharedPage = onFirstUse(async () => (await import("./shared-page.tsx")).SharedPage);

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
      <Route path="/interview">
        <LeadPage />
      </Route>
      <Route path="/interview/:packed">
        {({ packed }) => <MessagePage key={packed} packed={packed} />}
      </Route>
      <Route path="/rounds/:id">{({ id }) => <RoundPage key={id} id={id} />}</Route>
      <Route component={NotFound} />
    </Switch>
  );
}
