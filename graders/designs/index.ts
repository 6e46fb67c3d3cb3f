/* Designs: reading a sheet, calculating its design, judging it by the rules, and wording the findings. */

export { acceptedAnswer } from "./advice/accepted-answer.ts";
export { type Finding, findingsOf } from "./advice/findings.ts";
export { GUIDED, guideStage, type GuideStage } from "./advice/guided-start.ts";
export { leftToDo } from "./advice/left-to-do.ts";
export { loadSources } from "./advice/load-sources.ts";
export { type Loss, lossesOf } from "./advice/losses.ts";
export { biggestImprovement, holdingsOf, remedyFor } from "./advice/remedies.ts";
export { isAboutSize, repairsFor } from "./advice/repairs.ts";
export { type Need, needsOf, undrawnSteps } from "./advice/request-needs.ts";
export { resizeBox } from "./advice/resize-box.ts";
export { NO_REVIEW, type Review } from "./advice/review.ts";
export { sizeArithmetic } from "./advice/size-arithmetic.ts";
export { type Stake, stakeAtBox, stakeOf, stakeOfDelay } from "./advice/stakes.ts";
export { listed, type ListedToDo, type ToDo, type WrittenPart } from "./advice/to-do.ts";
export { withstoodEvents } from "./advice/withstood-events.ts";
export { zoneHeadroom } from "./advice/zone-headroom.ts";

export { askedOperations, operationList } from "./api/asked-operations.ts";
export type { OperationVerdict } from "./api/judge-api.ts";

export { amountsOf } from "./calculate/amounts.ts";
export { boxesToSize, calculate, type Calculation } from "./calculate/calculation.ts";
export type { Cost } from "./calculate/cost.ts";
export { isPlaced } from "./calculate/regions.ts";

export { checkResult, checksOf } from "./compare/compare-checks.ts";
export { CLEARLY_DEARER } from "./compare/compare-cost.ts";
export { compareDesigns } from "./compare/compare-designs.ts";
export { CLEARLY_SLOWER } from "./compare/compare-requests.ts";
export type {
  CheckHeading,
  CheckOutcome,
  CheckResult,
  ComparedCheck,
  ComparedCost,
  ComparedData,
  ComparedRequest,
  Comparison,
  CostGroup,
  DataDifference,
  Gaps,
  Pair,
  Place,
  Side,
  StepMode,
} from "./compare/comparison.ts";
export {
  hasFinalFigures,
  type JudgedDesign,
  judgedDesign,
  weaknessesIn,
} from "./compare/judged-design.ts";
export { ourSheetLike } from "./compare/our-sheet.ts";
export { mapPair } from "./compare/pair.ts";

export { type EntityVerdict, PRIMARY } from "./data-model/judge-data-model.ts";
export { tableName } from "./data-model/match-entities.ts";
export { type StoredData, storedIn } from "./rules/tables/stored-tables.ts";

export { assumptionValues, type Overrides } from "./definition/assumption-values.ts";
export {
  type AttributeName,
  attributeOf,
  ATTRIBUTES,
  type Choices,
  isAttributeName,
  secondsOf,
} from "./definition/attributes.ts";
export {
  BOX_KINDS,
  type BoxKind,
  CAPACITIES,
  INTERNET_MS,
  PRICES,
} from "./definition/capacities.ts";
export type { DesignTask } from "./definition/design-parts.ts";
export {
  findSystems,
  packSystems,
  sharedSources,
  type SystemSource,
  systemSources,
  systemsInUse,
} from "./definition/find-systems.ts";
export { Section } from "./definition/interview-parts.ts";
export { keyEstimates } from "./definition/key-estimates.ts";
export { hasWalkThrough, readWalkThroughFile } from "./definition/read-definition-file.ts";
export { plausibilityWarnings, readOverrides } from "./definition/read-overrides.ts";
export type { System } from "./definition/system.ts";
export { findTechnology, technologiesOfBox } from "./definition/technologies.ts";
export { createVariant } from "./definition/variant.ts";

export { decodeWorksheet } from "./document/decode-worksheet.ts";
export { PAGE_MARK } from "./document/page-mark.ts";
export { parseWorksheet, type Worksheet } from "./document/parse-worksheet.ts";
export {
  type NamedWorksheet,
  readWorksheetFile,
  readWorksheetText,
} from "./document/read-worksheet-file.ts";
export {
  COLUMNS,
  ENGLISH_FORMAT,
  MAX_WORKSHEET_BYTES,
  SLOT_MARKER,
  splitRow,
  TYPED_FORMAT,
} from "./document/slots.ts";
export { tidyLines } from "./document/split-blocks.ts";

export { type Dialect, TYPED } from "./edit/dialect.ts";
export {
  addBox,
  freeName,
  nameProblem,
  removeBox,
  renameBox,
  setBoxCell,
} from "./edit/edit-boxes.ts";
export { countRepair, skipEstimates } from "./edit/edit-front-matter.ts";
export {
  blocksOf,
  type Fence,
  fenceBody,
  lineAt,
  setCell,
  setFenceBody,
  setTick,
  spliceLines,
} from "./edit/edit-lines.ts";
export {
  addJob,
  addStep,
  changeStep,
  END,
  indentOf,
  nameJob,
  type NewStep,
  removeStep,
  setDiagramText,
} from "./edit/edit-steps.ts";
export { type Point, type Positions, readPositions, writePositions } from "./edit/positions.ts";
export {
  type Board,
  type Diagram,
  diagramAt,
  findBox,
  readBoard,
  readSheet,
  type Step,
} from "./edit/read-board.ts";
export type { Repair } from "./edit/repair.ts";

export { editionNumbered, NEWEST_EDITION } from "./editions/editions.ts";

export type { EditionAdvice } from "./grading/edition-advice.ts";
export type { EstimateGrade } from "./grading/estimates/grade-estimates.ts";
export { readAssumptions } from "./grading/estimates/own-assumptions.ts";
export { claimedPoints } from "./grading/expectations.ts";
export type { GradeOptions } from "./grading/grade-sheet.ts";
export type { DiagramVerdict, FlowVerdict } from "./grading/keyword-verdict.ts";
export { type Part, pointsNeeded, toTenth } from "./grading/mark.ts";
export { PASS_MARK_PERCENT } from "./grading/pass-mark.ts";
export { addRulings, readRulings, rulingsFile } from "./grading/rulings-file.ts";
export { findRuling, linesFor, type Ruling } from "./grading/rulings.ts";
export type { RuledHit, Score, WorksheetReport } from "./grading/worksheet-report.ts";

export { type Box, capacityOf, type DesignNote, stepOf } from "./graph/design.ts";
export { type OpenQuestion, withEdits } from "./graph/open-question.ts";
export type { Choice } from "./text/choice.ts";

export { calculateSheet } from "./judge/calculate-sheet.ts";
export type { BoxVerdict, DesignVerdict, PathVerdict } from "./judge/design-verdict.ts";
export { CREDIT_WITHOUT_GATES, judgeDesign } from "./judge/judge-design.ts";
export { isPartial, optionalRequests, planFor } from "./judge/plan-for.ts";
export { subjectFor } from "./judge/subject-for.ts";
export type { Subject } from "./judge/subject.ts";
export {
  type BoxOutcome,
  type Outcome,
  type PathOutcome,
  type Scenario,
  whatIf,
} from "./judge/what-if.ts";

export { loadSystem } from "./load/load-system.ts";
export { findSystem, openSystem, openSystemFile, plainSlug } from "./load/open-system.ts";
export { readSystem } from "./load/read-system.ts";

export { type Diagnostic, diagnosticKey } from "./messages/diagnostic.ts";
export { type Lesson, LESSONS } from "./messages/lessons.ts";
export type { Face } from "./messages/message.ts";
export { stepText } from "./messages/phrases.ts";
export { holdingsText } from "./messages/topics/remedies.ts";
export { withTexts } from "./messages/with-texts.ts";
export { adviceOf, messageOf, statementOf, textOf } from "./messages/word.ts";

export { dollars, duration, percent } from "./quantity/figures.ts";
export { formatQuantity } from "./quantity/format-quantity.ts";
export { FormulaError } from "./quantity/formula-error.ts";
export { parseFormula } from "./quantity/parse-formula.ts";

export { plainWords } from "./prose/words.ts";
export { type MessagePart, parseMessage, printMessage } from "./read/message.ts";
export { stepsBetween } from "./read/propose/guess-steps.ts";
export { LETTERS } from "./read/read-answers.ts";
export type { BoxColumn } from "./read/read-boxes.ts";
export type { Frame } from "./read/read-sequence.ts";
export { isAccess, type TypedStep, typedSteps } from "./read/typed-steps.ts";

export { adoptEdition, renewInstructions } from "./render/adopt-edition.ts";
export { CAPACITY_COLUMNS, capacityCells } from "./render/capacity-table.ts";
export { fillTemplate } from "./render/fill-template.ts";
export { isPristine, isReplaceablePage } from "./render/is-pristine.ts";
export { requestBrief } from "./render/request-brief.ts";
export { taskFigures } from "./render/task-figures.ts";
export { withFigures } from "./render/with-figures.ts";
export type { Audience, MarkdownRequest } from "./render/render-sheet.ts";

export { checkMachine } from "./rules/capacity/check-machine.ts";
export { isSized } from "./rules/capacity/check-sizes.ts";
export { type Check, type Fault, isAsked } from "./rules/check.ts";

// These work in a workspace and in a pack, as does `verifyDesignTask` in cli/workspace/designs.
export { countWrongFiles } from "./verify/authors-files.ts";
export { editorSchemaFile, refreshEditorSchema } from "./scaffold/editor-schema-file.ts";
export { writeScaffold } from "./scaffold/write-scaffold.ts";

export type { Remark } from "./scoring/remark.ts";
export { add, sum } from "./scoring/score.ts";

export { memoized } from "./text/memoized.ts";
export { withoutPeriod } from "./text/without-period.ts";

export type { SystemVerification } from "./verify/verify-system.ts";

export { readScript } from "./walk-through/read-script.ts";
export { DIRECTIVES, type Section as ScriptSection, valuesOf } from "./walk-through/script.ts";
export type {
  Change,
  Chapter,
  Fix,
  FixOutcome,
  ShownDesign,
  Stage,
  WalkThrough,
} from "./walk-through/walk-through.ts";
