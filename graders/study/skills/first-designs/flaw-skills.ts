import type { Skill } from "../../../designs/task/skills.ts";

/**
 * The skill behind the flaws that a task rules out for one request, by `<system>.<request>`. A flaw
 * has no ID of its own, so a request is listed only if all of its flaws are about the same skill.
 */
export const FLAW_SKILLS: ReadonlyMap<string, Skill> = new Map<string, Skill>([
  ["ad-click-aggregation.click", "retries"],
  ["global-cdn.configure", "queues"],
  ["live-comments.post", "bottlenecks"],
  ["multi-region-database.lookUp", "replication"],
  ["notification-service.campaign", "retries"],
  ["notification-service.notify", "retries"],
  ["payments.refund", "races"],
  ["rate-limiter.check", "races"],
  ["shopping-cart.change", "retries"],
  ["shopping-cart.checkout", "queues"],
  ["ticket-booking.reserve", "races"],
  ["uber.accept", "races"],
  ["uber.ping", "bottlenecks"],
  ["web-crawler.crawl", "races"],
  ["whatsapp.sync", "caching"],
]);
