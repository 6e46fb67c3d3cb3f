import { memoized } from "../text/memoized.ts";
import { termFinder } from "../text/term-finder.ts";
import type { BoxKind } from "./capacities.ts";

/** A known property of a product. If a product does not list it, rules ask the user instead of assuming it false. */
type ProductFact =
  | "nearestKind" // kata has no numbers for the product, and uses those of the most similar kind
  | "ambiguousName" // the name may also mean something of another kind
  | "uniqueIndex" // a key-value store that can keep columns other than the primary key unique
  | "globalUniqueIndex" // keeps a key unique across shards
  | "noGlobalUniqueIndex" // checks a unique key only within one shard
  | "globalSecondaryIndex" // a secondary index has partitions of its own, so a read by it asks one shard
  | "globalTransactions" // commits across shards
  | "insertOverwrites" // an insert replaces a row with the same key, unless it has a condition
  | "noRowLocks" // a read cannot lock a row for a later write
  | "serializableByDefault"
  | "repeatableReadRefuses" // at repeatable read, the second of two updates of one row fails
  | "repeatableReadOverwrites" // at repeatable read, it overwrites the first
  | "serializableIsSnapshot" // its serializable level allows write skew
  | "checkpoints" // keeps its offsets itself, in checkpoints of its state
  | "workflowEngine"; // stores its progress, and continues after a crash

const DISTRIBUTED_SQL = ["globalUniqueIndex", "globalTransactions"] as const;
const LOCAL_INDEXES = ["noGlobalUniqueIndex", "globalTransactions"] as const;
const PUT_ONLY = ["insertOverwrites", "noRowLocks"] as const;

const ROWS: readonly (readonly [BoxKind, names: string, ...ProductFact[]])[] = [
  ["cdn", "cloud front, akamai, fastly, cloudflare, open connect"],
  ["cdn", "varnish, front door", "nearestKind"],
  ["balancer", "haproxy, nginx, envoy, alb, elb, nlb"],
  ["balancer", "traefik, maglev, f5, global accelerator", "nearestKind"],
  ["gateway", "kong, zuul, apigee"],
  ["gateway", "app sync, tyk", "nearestKind"],
  [
    "service",
    `ec2, ecs, eks, gke, fargate, kubernetes, k8s, cloud run, app engine, elastic beanstalk, node js,
    express, django, rails, spring, netty, tomcat, socket io, triton, tensorflow serving, torch serve, sagemaker,
    grafana, kibana, alert manager, snowflake id`,
    "nearestKind",
  ],
  ["worker", "debezium, kafka connect"],
  [
    "worker",
    "flink, spark, samza, beam, dataflow, kafka streams, ksql, ksqldb",
    "nearestKind",
    "checkpoints",
  ],
  [
    "worker",
    `storm, heron, hadoop, map reduce,
    emr, glue, databricks, airflow, dagster, dbt, ray, celery, sidekiq, quartz, logstash, fluentd, fluent bit,
    filebeat, telegraf, ffmpeg, media convert, elastic transcoder, presto, trino`,
    "nearestKind",
  ],
  ["gpu", "a100, h100, vllm"],
  ["gpu", "tpu, tensorrt", "nearestKind"],
  ["cache", "redis, valkey, memcache, memcached, elasticache, hazelcast"],
  ["cache", "dragonfly, keydb, dax, ignite, ehcache, caffeine, tao", "nearestKind"],
  ["sql", "postgres, postgresql, postgis, mssql, sql server", "repeatableReadRefuses"],
  ["sql", "mysql, vitess", "repeatableReadOverwrites"],
  ["sql", "oracle", "serializableIsSnapshot"],
  ["sql", "sqlite", "serializableByDefault"],
  // What these do at repeatable read depends on their engine or version.
  ["sql", "maria, mariadb, aurora, rds"],
  ["sql", "planet scale, db2, tiger beetle", "nearestKind"],
  ["sql", "alloydb", "nearestKind", "repeatableReadRefuses"],
  [
    "sql",
    "spanner, cockroach, cockroachdb",
    ...DISTRIBUTED_SQL,
    "serializableByDefault",
    "repeatableReadRefuses",
  ],
  ["sql", "newsql, distributed sql, dsql", ...DISTRIBUTED_SQL],
  ["sql", "yugabyte, yugabytedb", "nearestKind", ...DISTRIBUTED_SQL, "repeatableReadRefuses"],
  ["sql", "tidb, oceanbase, ydb, fauna, faunadb", "nearestKind", ...DISTRIBUTED_SQL],
  ["sql", "citus", "nearestKind", ...LOCAL_INDEXES, "repeatableReadRefuses"],
  ["sql", "singlestore", "nearestKind", ...LOCAL_INDEXES],
  ["kv", "cassandra, hbase, big table", "noGlobalUniqueIndex", ...PUT_ONLY],
  ["kv", "scylla, scylladb", "noGlobalUniqueIndex", "globalSecondaryIndex", ...PUT_ONLY],
  ["kv", "cosmos, cosmosdb", "uniqueIndex", "noGlobalUniqueIndex", "noRowLocks"],
  ["kv", "keyspaces", "nearestKind", "noGlobalUniqueIndex", ...PUT_ONLY],
  // DynamoDB's `PutItem` overwrites, but its `INSERT` fails on a duplicate.
  ["kv", "dynamo, dynamodb", ...LOCAL_INDEXES, "globalSecondaryIndex", "noRowLocks"],
  ["kv", "mongo, mongodb", "uniqueIndex", ...LOCAL_INDEXES],
  ["kv", "documentdb, neo4j", "nearestKind", "uniqueIndex"],
  ["kv", "firestore", "globalTransactions", "serializableByDefault"],
  ["kv", "datastore, tikv, couchbase", "nearestKind", "globalTransactions"],
  ["kv", "foundation db", "nearestKind", "globalTransactions", "serializableByDefault"],
  ["kv", "rocks, rocksdb", "insertOverwrites"],
  ["kv", "leveldb, riak", "nearestKind", ...PUT_ONLY],
  // MemoryDB has the commands of Redis, but confirms a write only once it is in a replicated log.
  ["kv", "memorydb", "nearestKind"],
  [
    "kv",
    `timestream, influx, influxdb, prometheus, victoria metrics, opentsdb, m3, m3db, graphite, thanos, cortex,
    mimir, neptune, janusgraph, dgraph, tigergraph, couch db, aerospike, voldemort,
    manhattan, feast, etcd, zoo keeper, consul, chubby, ebs`,
    "nearestKind",
  ],
  ["search", "elastic, elastic search, open search, lucene, solr"],
  [
    "search",
    `algolia, ai search, cognitive search, vespa, typesense, meilisearch, sphinx, splunk, loki,
    earlybird`,
    "nearestKind",
  ],
  ["vector", "pinecone, pgvector, milvus, weaviate, qdrant, chroma, chromadb, faiss, scann, annoy"],
  [
    "warehouse",
    `click house, druid, pinot, hive, big query, redshift, athena, synapse, teradata,
    vertica, doris, starrocks, warehouse, olap`,
  ],
  ["warehouse", "snowflake", "ambiguousName"],
  ["object", "s3, s3 express, gcs, r2, hdfs, minio, ceph"],
  [
    "object",
    "cloud storage, glacier, gfs, colossus, haystack, efs, nfs, iceberg, delta lake, hudi",
    "nearestKind",
  ],
  [
    "queue",
    "kafka, rabbit, rabbitmq, sqs, sns, kinesis, pulsar, redpanda, redis streams, event hub, mqtt broker",
  ],
  ["queue", "event bridge, firehose, msk, cloud tasks, bookkeeper, jet stream", "nearestKind"],
  ["queue", "temporal, cadence, step functions, workflow engine", "nearestKind", "workflowEngine"],
  ["service", "durable functions, camunda, restate", "nearestKind", "workflowEngine"],
  ["bus", "nats, redis pub sub, redis pubsub, valkey pub sub, valkey pubsub"],
  // By default, these keep their messages only in the memory of one machine.
  ["bus", "mqtt, mosquitto, aeron, zero mq, zmq, nsq, beanstalkd", "nearestKind"],
  ["external", "fcm, apns, ses, stripe, pay pal, adyen, send grid, twilio"],
  ["external", "firebase", "ambiguousName"],
  [
    "external",
    `auth0, okta, cognito, mailgun, mailchimp, postmark, vonage, braintree, plaid, visa, mastercard,
    google maps, mapbox, open ai, pager duty, slack, datadog, route 53`,
    "nearestKind",
  ],
];
export const PRODUCTS = ROWS.map(([kind, names, ...facts]) => ({ kind, names, facts }));

const findProducts = memoized(termFinder(PRODUCTS));

interface NamedBox {
  readonly name: string;
  readonly product?: string;
  readonly technology?: string;
}

/** The products that a box names, in its name or as its kind. */
export function productsOf(box: NamedBox): typeof PRODUCTS {
  return findProducts(`${box.name} ${box.product ?? ""}`).filter((it) => it !== undefined);
}

/**
 * Returns the text in which to look for products when deciding what a box can do: its
 * `technology` if set, or else its name and product.
 */
export function technologyOf({ name, product = "", technology }: NamedBox): string {
  return technology ?? `${name} ${product}`;
}

export function hasFact(box: NamedBox, fact: ProductFact): boolean {
  // For the limitation `noGlobalUniqueIndex`, a product anywhere in the box's name counts.
  // Abilities count only from `technologyOf`.
  const source = fact === "noGlobalUniqueIndex" ? box : { name: technologyOf(box) };
  return productsOf(source).some(({ facts }) => facts.includes(fact));
}

/**
 * Whether a store's own product has a fact about its statements. In "Aurora MySQL" one of the names decides, and in
 * "Postgres with Redis" only the product of the box's kind.
 */
export function storeHasFact(
  store: NamedBox & { readonly kind: BoxKind },
  fact: ProductFact,
): boolean {
  const products = productsOf({ name: technologyOf(store) });
  return products.some(({ kind, facts }) => kind === store.kind && facts.includes(fact));
}
