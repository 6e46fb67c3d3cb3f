import type { ReactElement } from "react";
import { Route, Switch } from "wouter";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { NotFound } from "../../controls/not-found.tsx";
import { GroupPage } from "./group-page.tsx";

export function Routes(): ReactElement {
  return (
    <Switch>
      <Route path={ADDRESS.group} component={GroupPage} />
      <Route component={NotFound} />
    </Switch>
  );
}
