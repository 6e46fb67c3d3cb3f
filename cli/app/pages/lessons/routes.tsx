import type { ReactElement } from "react";
import { Route, Switch } from "wouter";
import { NotFound } from "../../controls/not-found.tsx";
import { onFirstUse } from "../../controls/on-first-use.ts";
import { LessonsPage } from "./lessons-page.tsx";

const LessonPage = onFirstUse(async () => (await import("./lesson-page.tsx")).LessonPage);
const TechnologyPage = onFirstUse(
  async () => (await import("./technology-page.tsx")).TechnologyPage,
);

export function Routes(): ReactElement {
  return (
    <Switch>
      <Route path="/lessons">
        <LessonsPage />
      </Route>
      <Route path="/lessons/technologies">
        <LessonsPage startsAtTechnologies />
      </Route>
      <Route path="/lessons/technologies/:name/:section?">
        {({ name, section }) => <TechnologyPage key={name} name={name} section={section} />}
      </Route>
      <Route path="/lessons/:name/:section?">
        {({ name, section }) => <LessonPage key={name} name={name} section={section} />}
      </Route>
      <Route component={NotFound} />
    </Switch>
  );
}
