import { z } from "zod";
import { DesignTask } from "../../task/design-parts.ts";
import { Id } from "../../task/fields.ts";
import { Section } from "../../task/interview-parts.ts";
import { Assumption, Estimate, Source, System } from "../../task/system.ts";

/* Schemas for a definition as its author writes it. open/read-system.ts adds the defaults to make a `System`. */

export const WrittenAssumption = Assumption.partial({ source: true });

export const WrittenEstimate = Estimate.partial({ source: true });

export const WrittenDesign = DesignTask.omit({ answer: true, statement: true });

export const WrittenSection = Section.partial().extend({ id: Section.shape.id });

export const WrittenDefinition = z.strictObject({
  ...System.shape,
  $schema: z.string().optional(),
  source: Source.optional(),
  assumptions: z.record(Id, WrittenAssumption),
  estimates: z.record(Id, WrittenEstimate),
  design: WrittenDesign,
  sections: z.array(WrittenSection).optional(),
  rubric: System.shape.rubric.optional(),
});
