import type { KnownNames } from "./known-names.ts";

/** The problems that kata does not have, with the pages that come nearest. */
export const SIMILAR_NAMES: readonly KnownNames[] = [
  {
    names: "Pastebin, GitHub Gist, paste, text sharing, code sharing, QR code, Linktree",
    similar: "designs/url-shortener katas/key-generation-service",
  },
  {
    names:
      "Slack, Discord, Microsoft Teams, Teams, Google Chat, Mattermost, IRC, team chat, Intercom, support chat",
    similar: "designs/whatsapp designs/live-comments katas/presence-tracker",
  },
  {
    names: "Snapchat, stories, Instagram Stories, BeReal",
    similar: "designs/photo-sharing designs/whatsapp",
  },
  {
    names:
      "Zoom, Google Meet, Skype, FaceTime, Webex, Clubhouse, video conferencing, video call, voice call, VoIP, screen sharing",
    similar: "designs/live-comments designs/whatsapp lessons/networking/webrtc",
  },
  {
    names: "Gmail, Outlook, Yahoo Mail, Hotmail, email, webmail, mail server",
    similar: "designs/notification-service designs/whatsapp katas/inverted-index",
  },
  {
    names: "Facebook, LinkedIn, Tumblr, Nextdoor, social network, social media, activity feed",
    similar: "designs/twitter designs/photo-sharing katas/graph-store",
  },
  {
    names:
      "social graph, friend suggestions, people you may know, mutual friends, degrees of separation, Neo4j, graph database",
    similar: "katas/graph-store designs/twitter designs/recommendations",
  },
  {
    names:
      "Reddit, Hacker News, Quora, Stack Overflow, Digg, Product Hunt, forum, message board, comment system, upvotes, Disqus",
    similar: "designs/twitter designs/top-k katas/feed-ranking",
  },
  {
    names: "Medium, Substack, WordPress, Wikipedia, wiki, blog, CMS, content management",
    similar: "designs/twitter designs/global-cdn designs/collaborative-editor",
  },
  {
    names: "Google News, Apple News, Feedly, Flipboard, news aggregator, RSS reader",
    similar: "designs/web-crawler designs/twitter designs/recommendations",
  },
  {
    names:
      "Pinterest, Imgur, Google Photos, Unsplash, Giphy, image hosting, photo album, image upload, thumbnails",
    similar: "designs/photo-sharing designs/file-sync",
  },
  {
    names:
      "Spotify, Apple Music, SoundCloud, Pandora, Deezer, Audible, music, music streaming, audio streaming, podcast, Coursera, Udemy, online courses",
    similar: "designs/netflix designs/recommendations",
  },
  {
    names:
      "Twitch, Hotstar, YouTube Live, live streaming, live video, live scores, sports scores, ESPN, Cricinfo",
    similar: "designs/live-comments designs/netflix",
  },
  {
    names: "TikTok, Reels, YouTube Shorts, Douyin, short video",
    similar: "designs/recommendations designs/netflix",
  },
  {
    names:
      "DoorDash, Uber Eats, Grubhub, Deliveroo, Swiggy, Zomato, Instacart, Gopuff, Postmates, Just Eat, Foodpanda, Wolt, Glovo, Blinkit, Zepto, food delivery, grocery delivery, local delivery",
    similar: "designs/uber designs/proximity-service designs/shopping-cart",
  },
  {
    names:
      "FedEx, UPS, DHL, package tracking, parcel tracking, shipment tracking, fleet tracking, logistics, Lime, bike sharing, scooter rental, BlaBlaCar, carpool",
    similar: "designs/uber katas/nearest-drivers",
  },
  {
    names:
      "Strava, Fitbit, Garmin, Runkeeper, Nike Run Club, Peloton, fitness tracker, fitness, activity tracker, step counter, running app",
    similar: "designs/uber designs/twitter katas/leaderboard",
  },
  {
    names: "Goodreads, IMDb, Letterboxd, Rotten Tomatoes, Trustpilot, reviews and ratings",
    similar: "designs/proximity-service designs/recommendations",
  },
  {
    names: "Tinder, Bumble, Hinge, OkCupid, Grindr, dating",
    similar: "designs/proximity-service designs/recommendations designs/whatsapp",
  },
  {
    names:
      "nearby friends, Find My, Find My Friends, Life360, AirTag, location sharing, location tracking, Pokemon Go",
    similar: "designs/uber designs/proximity-service katas/nearest-drivers",
  },
  {
    names: "Google Maps, Apple Maps, Waze, Citymapper, maps, navigation, route planner, directions",
    similar: "katas/route-eta designs/proximity-service designs/uber",
  },
  {
    names:
      "Zillow, Redfin, Craigslist, OLX, Facebook Marketplace, classifieds, real estate, Indeed, Glassdoor, job board",
    similar: "designs/proximity-service designs/search-engine",
  },
  {
    names:
      "GitHub, GitLab, Bitbucket, Git, version control, BitTorrent, WeTransfer, rsync, backup service, Docker Hub, package registry",
    similar: "designs/file-sync katas/merkle-tree katas/content-chunking",
  },
  {
    names: "HDFS, GFS, Google File System, Ceph, distributed file system",
    similar: "katas/block-placement katas/object-store designs/file-sync",
  },
  {
    names:
      "Figma, Miro, Canva, Notion, Confluence, Evernote, Google Sheets, Airtable, Excalidraw, Replit, CoderPad, spreadsheet, shared whiteboard, note taking, online IDE",
    similar: "designs/collaborative-editor katas/collaborative-text",
  },
  {
    names:
      "Trello, Jira, Asana, Todoist, to-do list, task manager, issue tracker, kanban board, project management",
    similar: "designs/collaborative-editor designs/notification-service",
  },
  {
    names:
      "flight booking, airline reservation, train booking, bus booking, IRCTC, Amtrak, Skyscanner, Kayak, Google Flights, airline",
    similar: "designs/ticket-booking designs/hotel-booking katas/seat-holds",
  },
  {
    names: "flash sale, waiting room, virtual queue, Black Friday, coupons, Groupon",
    similar: "designs/ticket-booking designs/shopping-cart katas/seat-holds",
  },
  {
    names:
      "Airbnb, Vrbo, OpenTable, Resy, Turo, Zipcar, car rental, vacation rental, restaurant reservation, reservation, library management",
    similar: "designs/hotel-booking katas/room-nights",
  },
  {
    names: "parking lot, parking garage, Amazon Locker, locker",
    similar: "katas/seat-holds designs/hotel-booking",
  },
  {
    names: "Google Calendar, Calendly, Doodle, Zocdoc, calendar, appointment booking, appointments",
    similar: "katas/meeting-rooms designs/hotel-booking designs/job-scheduler",
  },
  {
    names:
      "Amazon, Shopify, Etsy, Walmart, Flipkart, Alibaba, AliExpress, e-commerce, online store, online shop, marketplace, inventory management, order management, product catalog",
    similar: "designs/shopping-cart designs/payments designs/search-engine",
  },
  {
    names: "CamelCamelCamel, Honey, price tracker, price tracking, price alerts, price comparison",
    similar: "designs/web-crawler designs/notification-service",
  },
  {
    names:
      "Stripe, PayPal, Adyen, Square, Razorpay, Visa, Klarna, billing, subscriptions, invoicing, payroll, donations, GoFundMe, Kickstarter, Patreon",
    similar: "designs/payments katas/payments-service katas/payment-ledger",
  },
  {
    names:
      "Venmo, Cash App, Zelle, Paytm, Revolut, Wise, Apple Pay, Google Pay, Alipay, UPI, wallet, digital wallet, bank, banking, money transfer, ATM, loyalty points",
    similar: "designs/payments katas/payment-ledger",
  },
  {
    names:
      "content moderation, spam filter, spam detection, abuse detection, bot detection, harmful content",
    similar: "designs/fraud-detection designs/recommendations",
  },
  {
    names:
      "Robinhood, Zerodha, E-Trade, Coinbase, Binance, Bloomberg, brokerage, stock broker, stock trading, trading, crypto exchange, stock ticker, stock prices, sports betting, DraftKings",
    similar: "designs/stock-exchange katas/order-matching",
  },
  {
    names: "code execution, code runner, Kaggle, online exam",
    similar: "designs/online-judge designs/job-scheduler",
  },
  {
    names:
      "online chess, chess, Chess.com, Lichess, multiplayer game, online game, gaming, matchmaking, Fortnite, Roblox, poker",
    similar: "katas/leaderboard designs/collaborative-editor designs/live-comments",
  },
  {
    names:
      "Duolingo, Kahoot, quiz, voting, online poll, survey, Google Forms, like counter, view counter, distributed counter",
    similar: "designs/top-k designs/ad-click-aggregation katas/crdt-counter",
  },
  {
    names:
      "Google Ads, AdSense, ad server, ad serving, ad tech, advertising, real-time bidding, Google Analytics, Mixpanel, Amplitude, web analytics, clickstream",
    similar: "designs/ad-click-aggregation designs/metrics-monitoring",
  },
  {
    names:
      "Twitter search, post search, Facebook post search, product search, code search, Algolia, Solr, Lucene",
    similar: "designs/search-engine katas/inverted-index",
  },
  {
    names: "spell checker, autocorrect, predictive text, Grammarly",
    similar: "designs/typeahead",
  },
  {
    names: "web scraper, scraping, Wayback Machine, Internet Archive, plagiarism checker",
    similar: "designs/web-crawler katas/crawl-frontier",
  },
  {
    names: "Twilio, SendGrid, Mailchimp, SMS, newsletter, email campaigns, reminders, OTP",
    similar: "designs/notification-service katas/notification-dispatcher",
  },
  {
    names: "Airflow, Temporal, Celery, Sidekiq, workflow engine, task queue, job queue",
    similar: "designs/job-scheduler katas/message-queue katas/saga-orchestrator",
  },
  {
    names:
      "Jenkins, GitHub Actions, CircleCI, CI/CD, continuous integration, code deployment, deployment system",
    similar: "designs/job-scheduler katas/canary-rollout katas/deploy-order",
  },
  {
    names: "Kubernetes, k8s, Borg, Nomad, cluster manager, container orchestration",
    similar: "katas/container-scheduler katas/reconcile-loop designs/job-scheduler",
  },
  {
    names: "AWS Lambda, Lambda, Cloud Functions, FaaS",
    similar: "katas/warm-pool designs/online-judge",
  },
  {
    names:
      "PagerDuty, Pingdom, status page, uptime monitor, IoT, sensor data, telemetry, smart home, smart meter, weather",
    similar: "designs/metrics-monitoring designs/notification-service",
  },
  {
    names:
      "Sentry, error tracking, crash reporting, audit log, logger, Jaeger, Zipkin, Dapper, OpenTelemetry",
    similar: "designs/log-pipeline katas/trace-assembler",
  },
  {
    names:
      "Spanner, CockroachDB, Cosmos DB, YugabyteDB, TiDB, global database, distributed database, geo-replication",
    similar: "designs/multi-region-database katas/raft-replication",
  },
  {
    names:
      "ChatGPT, OpenAI, Claude, Gemini, Copilot, GitHub Copilot, chatbot, AI assistant, Siri, Alexa, Midjourney, Google Translate",
    similar: "designs/llm-inference designs/doc-assistant",
  },
  {
    names: "Perplexity, NotebookLM, Zendesk, AI agent, support bot, semantic search, Pinecone",
    similar: "designs/doc-assistant designs/search-engine",
  },
  {
    names: "Kinesis, Pulsar, Redpanda",
    similar: "katas/partitioned-log katas/consumer-groups",
  },
  {
    names: "A/B testing, experimentation, Optimizely, configuration service, remote config",
    similar: "katas/feature-flags katas/canary-rollout",
  },
  {
    names: "Auth0, Okta, Keycloak, login, identity provider, user accounts",
    similar: "katas/sso-session katas/oauth-pkce designs/multi-region-database",
  },
  {
    names: "Vault, 1Password, LastPass, password manager, secrets manager",
    similar: "katas/secret-lease",
  },
  {
    names: "Nginx, HAProxy, Envoy, Kong, ELB",
    similar: "katas/reverse-proxy katas/health-checked-pool katas/api-gateway",
  },
  {
    names: "Consul, Eureka",
    similar: "katas/service-registry katas/gossip-membership",
  },
  {
    names: "Hadoop, Spark",
    similar: "katas/map-reduce katas/stream-windows",
  },
  {
    names: "Bigtable, HBase, ScyllaDB",
    similar: "katas/wide-column-store katas/lsm-tree",
  },
  {
    names: "MongoDB, Firestore, CouchDB",
    similar: "katas/document-store",
  },
  {
    names: "RocksDB, LevelDB",
    similar: "katas/lsm-tree",
  },
  {
    names: "Zapier, IFTTT, Svix",
    similar: "katas/webhook-delivery designs/job-scheduler",
  },
];
