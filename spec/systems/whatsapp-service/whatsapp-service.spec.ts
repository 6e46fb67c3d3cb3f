import { defineSpec } from "kata/harness";
import { systemChecks } from "kata/harness/system";
import type * as Stub from "../../../katas/systems/whatsapp-service/stub.ts";
import {
  busDies,
  busy,
  chats,
  fleet,
  group,
  idle,
  longUptime,
  moreMachines,
  reconnect,
} from "./acts.ts";
import { Chatters } from "./chatters.ts";
import {
  comingAndGoing,
  conversation,
  racingMessages,
  retriedSends,
  silentBus,
} from "./scenarios.ts";

defineSpec<typeof Stub>("whatsapp-service", (_, check) => {
  const { scenarios, act } = systemChecks<Stub.Service, Chatters>(check, {
    users: (world, earlier) => new Chatters(world, earlier),
    data: chats,
  });

  scenarios(
    "delivers",
    {
      claim: "a message reaches the members of its chat, and nobody else",
      rule: [1, 2, 3, 4, 5],
      points: 9,
      runs: 10,
    },
    conversation,
  );
  scenarios(
    "catches-up",
    {
      claim: "a phone that comes online gets what it missed",
      rule: [2, 3, 4, 5],
      points: 9,
      runs: 25,
    },
    comingAndGoing,
  );

  scenarios(
    "retries",
    {
      claim: "a message that is sent again arrives once, whatever failed",
      rule: [2, 3, 4, 5, 6, 7],
      points: 11,
      runs: 1,
    },
    retriedSends,
  );
  scenarios(
    "order-through-faults",
    {
      claim: "no message overtakes another on its way to a phone",
      rule: [2, 3, 4, 5, 6, 7],
      points: 12,
      runs: 1,
    },
    racingMessages,
  );

  act("busy", { claim: "messages spread over the shards", rule: 8, points: 7 }, busy);
  act(
    "idle",
    { claim: "a silent phone costs little, yet hears at once", rule: 8, points: 7 },
    idle,
  );
  act(
    "group",
    { claim: "a large group does not multiply the table's work", rule: 8, points: 7 },
    group,
  );
  act("fleet", { claim: "an instance hears only what its phones need", rule: 8, points: 7 }, fleet);
  act(
    "more-machines",
    { claim: "16 times the machines serve 16 times the phones", rule: 8, points: 4 },
    moreMachines,
  );

  scenarios(
    "lost-announcements",
    {
      claim: "a message arrives although the bus lost it",
      rule: [2, 3, 4, 5, 6, 9],
      points: 9,
      runs: 1,
    },
    silentBus,
  );
  act(
    "reconnect",
    { claim: "returning phones read only what they missed", rule: 10, points: 7 },
    reconnect,
  );
  act(
    "bus-dies",
    { claim: "every chat recovers from the silence in time", rule: [9, 10], points: 7 },
    busDies,
  );
  act(
    "long-uptime",
    {
      claim: "an instance lets go of old messages, and of phones that have left",
      rule: 10,
      points: 4,
    },
    longUptime,
  );
});
