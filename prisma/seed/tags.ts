import { talks } from '#prisma/seed/resources/talks'

/** The tags of the sample library: for each, the keys of its resources and the slugs of its pages. */
const tagged: Readonly<Record<string, readonly string[]>> = {
  'distributed systems': [...talks.map(({ key }) => key), 'distributed-systems'],
  raft: ['raft', 'raft-paper', 'raft-rs', 'rpc-and-raft-playlist', 'mit-6-824', 'mit-6-824-videos'],
  consensus: [
    ...['raft', 'raft-paper', 'raft-rs', 'awesome-consensus', 'distributed-consensus-reading-list'],
    ...['consistency-without-consensus', 'two-generals-problem', 'verdi', 'aeron-clustering'],
    ...['byzantine-generals', 'two-generals'],
  ],
  visualization: ['raft', 'stately-viz', 'grafana', 'kibana'],
  microservices: [
    ...['why-microservices', 'database-per-service', 'communication-in-microservices', 'building-microservices'],
    ...[
      'no-microservice-is-an-island',
      'no-microservice-is-an-island-interview',
      'debugging-microservices-google-sres',
    ],
    ...['go-kit', 'distributed-services-with-go'],
  ],
  messaging: [
    ...['rpc-vs-messaging', 'dds-vs-amqp', 'rabbitmq-in-5-minutes', 'rabbitmq', 'disque', 'fast-dds', 'faust'],
    ...['complex-event-flows', 'summer-pasture-message-queue', 'exactly-once'],
  ],
  rpc: ['rpc-vs-messaging', 'implementing-remote-procedure-calls', 'rpc-and-raft-playlist', 'finagle'],
  caching: ['distributed-caches'],
  testing: ['reliable-systems-model-based-testing', 'chaos-monkey', 'locust', 'jmeter', 'gatling', 'jepsen'],
  monitoring: ['canopy-tracing', 'rezolus', 'prometheus', 'grafana', 'kibana'],
  resilience: [
    ...['heretical-resilience', 'chaos-monkey', 'fallacies-of-distributed-computing'],
    ...['backoff-and-jitter', 'how-complex-systems-fail'],
  ],
  clocks: ['time-clocks-ordering', 'time-synchronization'],
  kubernetes: ['kubernetes', 'chick-fil-a-k8s-clusters', 'forced-evolution-shopify'],
  rust: [
    ...['raft-rs', 'next-gen-networking-rust', 'pingcap-talent-plan'],
    ...['practical-networked-applications-in-rust-1', 'practical-networked-applications-in-rust-1-hn'],
  ],
  go: ['cloud-native-go', 'distributed-services-with-go', 'economist-and-go', 'go-kit', 'memberlist'],
  'peer to peer': ['libp2p-specs', 'protocol-labs', 'dark-crystal', 'protozoa', 'qri'],
  'system design': ['recurse-center-system-design', 'system-design-books', 'ask-hn-systems-thinking'],
  'getting started': [
    ...['intro-in-15-minutes', 'distributed-systems-in-one-lesson', 'distributed-computing-wikipedia'],
    ...['discovering-distributed-systems', 'study-notes-distributed-systems', 'distributed-systems'],
  ],
}

/** The tags of a resource or page. */
export function tagsOf(key: string): string[] {
  return Object.keys(tagged).filter((tag) => tagged[tag]?.includes(key))
}

/** The keys and slugs of all resources and pages that have a tag. */
export const taggedKeys: readonly string[] = Object.values(tagged).flat()

/** The tags at each stage of the adoption curve. The assignments are made up. */
export const adoptionCurve = {
  innovators: ['peer to peer'],
  'early-adopters': ['rust', 'resilience'],
  'early-majority': ['raft', 'kubernetes', 'go'],
  'late-majority': ['microservices', 'messaging', 'monitoring'],
  laggards: ['caching', 'rpc'],
}

/** The definitions of some tags. */
export const definitions: readonly { name: string; definition: string; source?: string }[] = [
  {
    name: 'distributed systems',
    definition:
      'Computers that work toward one goal and can only do it by sending each other messages. They run at once, share no clock, and fail on their own.',
    source: 'https://en.wikipedia.org/wiki/Distributed_computing',
  },
  { name: 'consensus', definition: 'Getting several machines to agree on one value, even if some of them fail.' },
  { name: 'raft', definition: 'A consensus algorithm in which an elected leader copies its log to the other servers.' },
  { name: 'microservices', definition: 'One application as many small services, each deployed on its own.' },
  {
    name: 'messaging',
    definition: 'Passing work through a queue or a log, so that the sender needn’t wait for the receiver.',
  },
  { name: 'rpc', definition: 'Calling a function on another machine as if it were on this one.' },
  {
    name: 'kubernetes',
    definition: 'A system that runs containers on a cluster of machines, and replaces those that fail.',
  },
]
