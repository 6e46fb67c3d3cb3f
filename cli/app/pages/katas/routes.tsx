import type { ReactElement } from "react";
import { Route, Switch } from "wouter";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { NotFound } from "../../controls/not-found.tsx";
import { onFirstUse } from "../../controls/on-first-use.ts";
import { KataList } from "./list/kata-list.tsx";

const KataPage = onFirstUse(async () => (await import("./kata-page.tsx")).KataPage);
const ScalingPage = onFirstUse(
  async () => (await import("./scaling/scaling-page.tsx")).ScalingPage,
);

export function Routes(): ReactElement {
  return (
    <Switch>
      <Route path={ADDRESS.katas} component={KataList} />
      <Route path="/katas/*">{({ "*": slug }) => <KataPage key={slug} slug={slug} />}</Route>
      <Route path="/scaling/*">{({ "*": slug }) => <ScalingPage key={slug} slug={slug} />}</Route>
      <Route component={NotFound} />
    </Switch>
  );
}
