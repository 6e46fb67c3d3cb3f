import type { ReactNode } from "react";
import { Link } from "wouter";
import type { Agenda } from "../../../../graders/study/index.ts";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { Icon } from "../../controls/icon.tsx";

import { CourseCards } from "./course-cards.tsx";
import { NextStepCard } from "./next-step-card.tsx";
import { PlanForm } from "./plan-form.tsx";

/** Today, for somebody without a plan. */
export function WelcomePage({ today, step }: Pick<Agenda, "today" | "step">): ReactNode {
  const isNew = step.kind === "choose-plan";
  return (
    <div className="page welcome-page">
      <title>Today · kata</title>
      <h1>Get ready for your system-design interview</h1>
      <p className="lead">
        Design a system a day. kata shows you exactly where it breaks, and then how we would build
        it.
      </p>
      <CourseCards />
      {!isNew && <NextStepCard step={step} />}
      <PlanForm today={today} />
      <section className="first-system">
        <div>
          <h2>Or try it right now</h2>
          <p>Connect three boxes, watch them overload, and fix that.</p>
          <Link href={ADDRESS.design("url-shortener")} className="button">
            Draw your first system in five minutes
          </Link>
        </div>
        <figure aria-hidden>
          <span className="outside">
            <Icon name="client" />
            Client
          </span>
          <hr />
          <span className="logic">
            <Icon name="service" />
            Service
          </span>
          <hr />
          <span className="store" data-tone="bad">
            <Icon name="sql" />
            Database<b className="pill">Overloaded</b>
          </span>
        </figure>
      </section>
    </div>
  );
}
