import { defineSpec } from "kata/harness";
import { systemChecks, type System } from "kata/harness/system";
import type * as Stub from "../../../katas/systems/twitter-service/stub.ts";
import {
  busyNight,
  cacheDies,
  celebrity,
  longUptime,
  moreMachines,
  network,
  quietHour,
  restarts,
  tenTimesReads,
} from "./acts.ts";
import { hallOfFame, manyStars } from "./many-stars.ts";
import { Members } from "./members.ts";
import { diary, oldAuthor } from "./old-author.ts";
import { longThreads, racingReads, retriedPosts, suddenFame, threeFriends } from "./scenarios.ts";
import { archive, twoStars } from "./two-stars.ts";

defineSpec<typeof Stub>("twitter-service", (_, check) => {
  const system: System<Stub.Service, Members> = {
    users: (world, earlier) => new Members(world, earlier),
    data: network,
  };
  const { scenarios, act } = systemChecks(check, system);
  const withArchive = systemChecks(check, { ...system, data: archive });
  const withHallOfFame = systemChecks(check, { ...system, data: hallOfFame });
  const withDiary = systemChecks(check, { ...system, data: diary });

  scenarios(
    "shows-posts",
    {
      claim: "a timeline shows the right posts, in order and in time",
      rule: [1, 2, 3, 4],
      points: 10,
      runs: 25,
    },
    threeFriends,
  );
  scenarios(
    "full-page",
    { claim: "a full timeline holds the newest 20 posts", rule: [1, 2, 3, 4], points: 7, runs: 6 },
    longThreads,
  );

  scenarios(
    "posts-once",
    {
      claim: "a post appears once and in its place, however often it is sent",
      rule: [1, 2, 3, 4, 5, 6],
      points: 10,
      runs: 1,
    },
    retriedPosts,
  );
  scenarios(
    "delivers",
    {
      claim: "an answered post reaches its readers, whatever failed",
      rule: [1, 2, 3, 4, 5, 6],
      points: 10,
      runs: 1,
    },
    racingReads,
  );

  act(
    "ten-times-reads",
    { claim: "a timeline is cheap to read", rule: 7, points: 9 },
    tenTimesReads,
  );
  act(
    "quiet-hour",
    {
      claim: "a timeline is cheap even if nobody has just read the same authors",
      rule: 7,
      points: 3,
    },
    quietHour,
  );
  act(
    "busy-night",
    { claim: "no shard and no instance has to see every post", rule: 7, points: 8 },
    busyNight,
  );
  withDiary.act(
    "old-author",
    { claim: "no request reads all of its author's earlier posts", rule: 7, points: 2 },
    oldAuthor,
  );
  act(
    "more-machines",
    { claim: "16 times the machines serve 16 times the users", rule: 7, points: 4 },
    moreMachines,
  );

  scenarios(
    "rising-star",
    {
      claim: "no post is lost, repeated or shown to a stranger when its author becomes famous",
      rule: [1, 2, 3, 4, 8],
      points: 5,
      runs: 1,
    },
    suddenFame,
  );
  act(
    "celebrity",
    { claim: "a celebrity's posts arrive in time, and hold up nobody else's", rule: 8, points: 8 },
    celebrity,
  );
  withArchive.act(
    "two-stars",
    {
      claim: "a timeline reads only the newest posts of the right celebrities",
      rule: 8,
      points: 4,
    },
    twoStars,
  );
  withHallOfFame.act(
    "many-stars",
    { claim: "a timeline merges every celebrity, and reads no whole history", rule: 8, points: 4 },
    manyStars,
  );
  act(
    "cache-dies",
    { claim: "the table survives without the cache", rule: 8, points: 7 },
    cacheDies,
  );
  act(
    "restarts",
    { claim: "a restart neither loses nor repeats a post", rule: 8, points: 5 },
    restarts,
  );
  act(
    "long-uptime",
    { claim: "an instance forgets the users who have left", rule: 8, points: 4 },
    longUptime,
  );
});
