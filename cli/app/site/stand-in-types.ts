import type * as Host from "../../../graders/harness/host.ts";
import type * as HostStandIn from "./stand-ins/host.ts";
import type * as StartWorker from "../../../graders/katas/grading/run/start-worker.ts";
import type * as StartWorkerStandIn from "./stand-ins/start-worker.ts";
import type * as WithCopiers from "../../../graders/katas/grading/run/with-copiers.ts";
import type * as WithCopiersStandIn from "./stand-ins/with-copiers.ts";
import type * as OptimizeLess from "../../../graders/katas/grading/run/optimize-less.ts";
import type * as OptimizeLessStandIn from "./stand-ins/optimize-less.ts";
import type * as Protections from "../../../graders/katas/grading/run/protections.ts";
import type * as ProtectionsStandIn from "./stand-ins/protections.ts";
import type * as Environment from "../../../graders/katas/grading/grade/environment.ts";
import type * as EnvironmentStandIn from "./stand-ins/environment.ts";
import type * as MeasureBudgets from "../../../graders/katas/grading/run/measure-budgets.ts";
import type * as MeasureBudgetsStandIn from "./stand-ins/measure-budgets.ts";
import type * as ReadRuntime from "../../../graders/python/interpreter/read-runtime.ts";
import type * as ReadRuntimeStandIn from "./stand-ins/read-runtime.ts";
import type * as Stopwatch from "../../../graders/katas/grading/run/stopwatch.ts";
import type * as StopwatchStandIn from "./stand-ins/stopwatch.ts";
import type * as RunCompiler from "../../../graders/katas/grading/run/run-compiler.ts";
import type * as RunCompilerStandIn from "./stand-ins/run-compiler.ts";
import type * as ParseModule from "../../../graders/katas/grading/run/static/parse-module.ts";
import type * as ParseModuleStandIn from "./stand-ins/parse-module.ts";
import type * as ToJavascript from "../../../graders/katas/grading/run/to-javascript.ts";
import type * as ToJavascriptStandIn from "./stand-ins/to-javascript.ts";
import type * as Prebuilt from "../../../graders/katas/catalog/prebuilt.ts";
import type * as PrebuiltStandIn from "./stand-ins/prebuilt.ts";
import type * as CodeHash from "../../../graders/katas/catalog/hash/code-hash.ts";
import type * as CodeHashStandIn from "./stand-ins/code-hash.ts";
import type * as PackIndex from "../../../graders/katas/catalog/packs/pack-index.ts";
import type * as PackIndexStandIn from "./stand-ins/pack-index.ts";
import type * as DescribeReading from "../../../graders/study/plan/describe-reading.ts";
import type * as DescribeReadingStandIn from "./stand-ins/describe-reading.ts";
import type * as LessonQuestions from "../../../graders/study/cards/lesson-questions.ts";
import type * as LessonQuestionsStandIn from "./stand-ins/lesson-questions.ts";
import type * as FinishBuild from "../../workspace/finish-build.ts";
import type * as FinishBuildStandIn from "./stand-ins/finish-build.ts";
import type * as RequireProof from "../../workspace/katas/require-proof.ts";
import type * as RequireProofStandIn from "./stand-ins/require-proof.ts";
import type * as DescribeSystem from "../../workspace/adapter/designs/describe-system.ts";
import type * as DescribeSystemStandIn from "./stand-ins/describe-system.ts";
import type * as RequireUnchanged from "../../../graders/designs/authoring/open/require-unchanged.ts";
import type * as RequireUnchangedStandIn from "./stand-ins/require-unchanged.ts";
import type * as RegisterPack from "../../../graders/records/packs/register-pack.ts";
import type * as RegisterPackStandIn from "./stand-ins/register-pack.ts";
import type * as EditorSettings from "../../../graders/records/attempts/editor-settings.ts";
import type * as EditorSettingsStandIn from "./stand-ins/editor-settings.ts";
import type * as CheckedSystem from "../../../graders/designs/authoring/open/checked-system.ts";
import type * as CheckedSystemStandIn from "./stand-ins/checked-system.ts";
import type * as ReadOffer from "../../../graders/study/status/read-offer.ts";
import type * as ReadOfferStandIn from "./stand-ins/read-offer.ts";
import type * as DefaultSheet from "../../workspace/designs/default-sheet.ts";
import type * as DefaultSheetStandIn from "./stand-ins/default-sheet.ts";
import type * as ReadWalkThrough from "../../workspace/adapter/designs/read-walk-through.ts";
import type * as ReadWalkThroughStandIn from "./stand-ins/read-walk-through.ts";
import type * as ReadOutline from "../../workspace/adapter/designs/read-outline.ts";
import type * as ReadOutlineStandIn from "./stand-ins/read-outline.ts";

/** Checks that each export of a shim is assignable to the original's export of the same name. */
type Fits<StandIn extends Partial<Original>, Original> = StandIn;

/** The bundler swaps modules without looking at types, so the type check compares them here. */
export type StandIns = [
  Fits<typeof HostStandIn, typeof Host>,
  Fits<typeof StartWorkerStandIn, typeof StartWorker>,
  Fits<typeof WithCopiersStandIn, typeof WithCopiers>,
  Fits<typeof OptimizeLessStandIn, typeof OptimizeLess>,
  Fits<typeof ProtectionsStandIn, typeof Protections>,
  Fits<typeof EnvironmentStandIn, typeof Environment>,
  Fits<typeof MeasureBudgetsStandIn, typeof MeasureBudgets>,
  Fits<typeof ReadRuntimeStandIn, typeof ReadRuntime>,
  Fits<typeof StopwatchStandIn, typeof Stopwatch>,
  Fits<typeof RunCompilerStandIn, typeof RunCompiler>,
  Fits<typeof ParseModuleStandIn, typeof ParseModule>,
  Fits<typeof ToJavascriptStandIn, typeof ToJavascript>,
  Fits<typeof PrebuiltStandIn, typeof Prebuilt>,
  Fits<typeof CodeHashStandIn, typeof CodeHash>,
  Fits<typeof PackIndexStandIn, typeof PackIndex>,
  Fits<typeof DescribeReadingStandIn, typeof DescribeReading>,
  Fits<typeof LessonQuestionsStandIn, typeof LessonQuestions>,
  Fits<typeof FinishBuildStandIn, typeof FinishBuild>,
  Fits<typeof RequireProofStandIn, typeof RequireProof>,
  Fits<typeof DescribeSystemStandIn, typeof DescribeSystem>,
  Fits<typeof RequireUnchangedStandIn, typeof RequireUnchanged>,
  Fits<typeof RegisterPackStandIn, typeof RegisterPack>,
  Fits<typeof EditorSettingsStandIn, typeof EditorSettings>,
  Fits<typeof CheckedSystemStandIn, typeof CheckedSystem>,
  Fits<typeof ReadOfferStandIn, typeof ReadOffer>,
  Fits<typeof DefaultSheetStandIn, typeof DefaultSheet>,
  Fits<typeof ReadWalkThroughStandIn, typeof ReadWalkThrough>,
  Fits<typeof ReadOutlineStandIn, typeof ReadOutline>,
];
