import { type ComponentType, lazy, type ReactElement } from "react";
import { Route, Switch } from "wouter";
import { NotFound } from "../controls/not-found.tsx";
import { Routes as TodayRoutes } from "../today/routes.tsx";
import { NO_ADDRESS } from "./deferred-router.tsx";

/** Each loads on its first visit. Today is the first page, so it comes with the shell. */
const SECTIONS = [
  section(/^\/lessons\b/, () => import("../lessons/routes.tsx")),
  section(/^\/(katas|scaling)\b/, () => import("../katas/routes.tsx")),
  section(/^\/(designs|rounds)\b/, () => import("../designs/routes.tsx")),
  section(/^\/cards\b/, () => import("../cards/routes.tsx")),
  section(/^\/progress\b/, () => import("../progress/routes.tsx")),
  section(/^\/storage\b/, () => import("../storage/routes.tsx")),
  section(/^\/manual\b/, () => import("../manual/routes.tsx")),
];

export function Pages(): ReactElement {
  return (
    <Switch>
      <Route path={NO_ADDRESS} />
      <Route path={/^\/(plan.*)?$/} component={TodayRoutes} />
      {SECTIONS}
      <Route component={NotFound} />
    </Switch>
  );
}

function section(path: RegExp, load: () => Promise<{ Routes: ComponentType }>): ReactElement {
  const Routes = lazy(async () => ({ default: (await load()).Routes }));
  return (
    <Route key={path.source} path={path}>
      <Routes />
    </Route>
  );
}
