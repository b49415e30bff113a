import type { SeedMeeting } from '#prisma/seed/types'

/**
 * Made-up events, one for every other month. Any of them can be the latest, so none refers to another. The last topic of each
 * is the one that the event before it didn’t reach.
 */
export const meetings: SeedMeeting[] = [
  {
    month: 1,
    theme: 'Clocks vs. leaders',
    topics: [
      {
        title: 'Why did the reply arrive before the question?',
        details: 'Our chat sorts messages by server time, and sometimes the answer comes first.',
        minutes: 10,
        notes: [
          'Two servers were 400 ms apart after NTP had failed silently for a week.',
          'A counter that travels with each message keeps cause before effect. Someone pointed to Lamport’s paper.',
        ],
        takeaway: 'Use wall clocks for display and logical clocks for order.',
        action: 'Bring a graph of clock skew from production',
        links: ['time-clocks-ordering'],
      },
      {
        title: 'Leader election without writing our own Raft',
        details: 'Exactly one instance should run the nightly billing job.',
        minutes: 8,
        notes: [
          'Most of us use a lease in etcd, or an advisory lock in PostgreSQL.',
          'A long garbage collection pause once left two leaders running, and customers got two invoices.',
        ],
        takeaway: 'A lock is only safe with a fencing token that the storage checks.',
        action: 'Write up the fencing token example',
        links: ['raft', 'raft-paper'],
      },
      {
        title: 'How do you interview for system design?',
        details: 'Whiteboard rounds seem to reward people who memorized the same three diagrams.',
        minutes: 5,
        notes: ['One team hands candidates a real incident timeline and asks what they would look at next.'],
        takeaway: 'Ask about a system that the candidate has run, then change one requirement.',
        links: ['recurse-center-system-design'],
      },
    ],
  },
  {
    month: 3,
    theme: 'Retries, queues, etc.',
    topics: [
      {
        title: 'Retry storms',
        details: 'A ten-second blip became a two-hour outage.',
        minutes: 10,
        notes: [
          'Three layers each tried three times, so the database got 27 requests for every click.',
          'Clients that back off on the same schedule come back together, as a thundering herd.',
        ],
        takeaway: 'Retry in one layer only, and add jitter.',
        action: 'Count the layers that retry in your own stack',
        links: ['backoff-and-jitter'],
      },
      {
        title: 'Kafka or RabbitMQ for a team of four?',
        details: 'We send about fifty messages a second and have no one to run a cluster.',
        minutes: 8,
        notes: [
          'Choose a log if you need to replay history, and a broker if you only hand out work.',
          'Two teams use a PostgreSQL table with SKIP LOCKED as their queue and have no regrets.',
        ],
        takeaway: 'At this size, pick what you already know how to restore.',
        action: 'Share the dead-letter queue checklist',
        links: ['rabbitmq-in-5-minutes', 'rpc-vs-messaging'],
      },
      {
        title: 'Feature flags that never get removed',
        details: 'We have 300, and no one dares to delete one.',
        minutes: 5,
        notes: ['One team fails the build when a flag is past its expiry date.'],
        takeaway: 'Give every flag an owner and an end date on the day you add it.',
        links: [],
      },
    ],
  },
  {
    month: 5,
    theme: 'Slow requests',
    topics: [
      {
        title: 'Tail latency',
        details: 'Our median is 20 ms and our p99 is two seconds. Where do we look?',
        minutes: 10,
        notes: [
          'A page that fans out to a hundred servers waits for the slowest one almost every time.',
          'Someone recommended the paper The Tail at Scale, mostly for its hedged requests: ask a second replica if the first is late.',
        ],
        takeaway: 'Watch percentiles. Averages hide the requests that people complain about.',
        action: 'Try hedged requests on one read path',
        links: ['tail-at-scale', 'rezolus'],
      },
      {
        title: 'Cache stampedes after a deploy',
        details: 'Every release starts with an empty cache, and the database falls over.',
        minutes: 8,
        notes: [
          'Let one request fill a missing key while the others wait for it. In Go, singleflight does that.',
          'Keys that were written together in Redis expire together, unless each gets a random TTL.',
        ],
        takeaway: 'Serve the stale value while you fetch the new one.',
        action: 'Demo a cache warm-up script',
        links: ['distributed-caches'],
      },
      {
        title: 'Is our CI/CD pipeline a distributed system?',
        details: 'Forty minutes a run, and one run in five fails for no reason.',
        minutes: 5,
        notes: ['Most flaky tests turned out to share a port, a clock, or a database.'],
        takeaway: 'Quarantine a flaky test the same day, and keep a list.',
        links: [],
      },
    ],
  },
  {
    month: 7,
    theme: 'Data in many places',
    topics: [
      {
        title: 'Eventual consistency and the shopping cart',
        details: 'Items that customers removed keep coming back.',
        minutes: 10,
        notes: [
          'Amazon’s Dynamo paper describes the same effect: merging two carts keeps every addition and can undo a removal.',
          'A CRDT with tombstones fixes it, at the price of cleaning them up later.',
        ],
        takeaway: 'Decide how conflicts merge before you accept writes in two regions.',
        action: 'Pick a date to read the Dynamo paper together',
        links: ['dynamo', 'consistency-without-consensus'],
      },
      {
        title: 'Changing a schema with no downtime',
        details: 'We need to rename a column in a table with two billion rows.',
        minutes: 8,
        notes: [
          'Expand, then contract: add the column, write to both, backfill in batches, and drop the old one a release later.',
          'A migration that waits for a lock blocks every query behind it. Set a lock timeout.',
        ],
        takeaway: 'The old and the new code must both run on every version of the schema.',
        action: 'Share the backfill script',
        links: [],
      },
      {
        title: 'Sagas or two-phase commit?',
        details: 'An order touches payments, stock, and shipping, each with its own database.',
        minutes: 5,
        notes: ['No one here runs two-phase commit across services. A refund is the compensation for a charge.'],
        takeaway: 'Write the event to an outbox table in the same transaction as the order.',
        links: ['database-per-service', 'cadence'],
      },
    ],
  },
  {
    month: 9,
    theme: 'Breaking things on purpose',
    topics: [
      {
        title: 'Our first game day',
        details: 'We want to pull a plug in production. How do we get permission?',
        minutes: 10,
        notes: [
          'Start in staging, announce the time, and agree on who can call it off.',
          'One drill showed that the runbook was stored on the wiki that had just been shut down.',
        ],
        takeaway: 'Write down what you expect before you break anything.',
        action: 'Draft a one-page plan for a game day',
        links: ['chaos-monkey', 'jepsen'],
      },
      {
        title: 'Retry storms',
        details: 'We added backoff and still overloaded a service that was trying to recover.',
        minutes: 8,
        notes: [
          'A retry budget caps retries at a tenth of the normal traffic. Finagle has one built in.',
          'A circuit breaker helped less than shedding load at the front door.',
        ],
        takeaway: 'A server that is overloaded should say so quickly, and clients should believe it.',
        action: 'Compare retry budgets in Envoy and Finagle',
        links: ['finagle', 'backoff-and-jitter'],
      },
      {
        title: 'Why is our cloud bill mostly network?',
        details: 'Traffic between availability zones costs more than our servers.',
        minutes: 5,
        notes: ['Reading from a replica in the same zone cut one bill by a third. Compression did the rest.'],
        takeaway: 'Put the cost of egress on the same dashboard as the traffic.',
        links: [],
      },
    ],
  },
  {
    month: 11,
    theme: 'Life on call at 3 a.m.',
    topics: [
      {
        title: 'On-call without burnout',
        details: 'Five people, thirty pages a week, and most of them at night.',
        minutes: 10,
        notes: [
          'One team deleted every alert that no one had acted on in three months, and missed none of them.',
          'A day off after a night with a page made the rotation bearable.',
        ],
        takeaway: 'Page on what users feel. Everything else can be a ticket.',
        action: 'Bring your noisiest alert',
        links: [],
      },
      {
        title: 'Postmortems that people read',
        details: 'We write them, file them, and have the same incident again.',
        minutes: 8,
        notes: [
          'Asking for the root cause ends the search too early. Someone quoted Richard Cook’s essay on that.',
          'Blameless reviews worked once managers stopped running them.',
        ],
        takeaway: 'Tell it as a story, and keep three follow-ups at most.',
        action: 'Collect postmortem templates',
        links: ['how-complex-systems-fail'],
      },
      {
        title: 'Should we go back to a monolith?',
        details: 'Twelve services, six engineers, and every feature touches four repositories.',
        minutes: 5,
        notes: ['A team merged its Node.js services into one with strict modules, and now deploys twice as often.'],
        takeaway: 'Split where teams need to release on their own, and nowhere else.',
        links: ['building-microservices', 'common-closure-principle'],
      },
    ],
  },
]
