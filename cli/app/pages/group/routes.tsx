import type { ReactElement } from "react";
import { Route, Switch } from "wouter";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { NotFound } from "../../controls/not-found.tsx";
import { onFirstUse } from "../../controls/on-first-use.ts";
import { CodePage } from "./code-page.tsx";
import { GroupPage } from "./group-page.tsx";

const BoardsPage = onFirstUse(async () => (await import("./boards/boards-page.tsx")).BoardsPage);

export function Routes(): ReactElement {
  return (
    <Switch>
      <Route path={ADDRESS.group} component={GroupPage} />
      <Route path="/group/designs/:slug/*?">
        {({ slug }) => <BoardsPage key={slug} slug={slug} />}
      </Route>
      <Route path="/group/code/:slug">{({ slug }) => <CodePage slug={slug} />}</Route>
      <Route component={NotFound} />
    </Switch>
  );
}
