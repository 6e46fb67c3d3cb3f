import { type ComponentType, lazy, type ReactElement } from "react";
import { Route, Switch } from "wouter";
import { NotFound } from "../controls/not-found.tsx";
import { Routes as TodayRoutes } from "../pages/today/routes.tsx";
import { NO_ADDRESS } from "./deferred-router.tsx";

/** Each loads on its first visit. Today is the first page, so it comes with the shell. */
const SECTIONS = [
  section(/^\/lessons\b/, () => import("../pages/lessons/routes.tsx")),
  section(/^\/(katas|scaling)\b/, () => import("../pages/katas/routes.tsx")),
  section(/^\/(designs|rounds)\b/, () => import("../pages/designs/routes.tsx")),
  section(/^\/cards\b/, () => import("../pages/cards/routes.tsx")),
  section(/^\/progress\b/, () => import("../pages/progress/routes.tsx")),
  section(/^\/storage\b/, () => import("../pages/storage/routes.tsx")),
  section(/^\/manual\b/, () => import("../pages/manual/routes.tsx")),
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
