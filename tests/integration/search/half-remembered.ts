/** The day on which these are asked, and the sample is loaded. */
export const askedAt = new Date('2026-12-25T20:00:00Z')

/**
 * What someone might type months later, and the title of what they mean in the sample community. Model-labelled, and
 * written before the search was tuned. Don’t reword one to make it pass.
 */
export const halfRemembered: readonly (readonly [typed: string, meant: string])[] = [
  ['that paper somebody mentioned in spring', 'The Tail at Scale'],
  ['paper about slow tail latency', 'The Tail at Scale'],
  ['the google paper from may', 'The Tail at Scale'],
  ['amazon paper we talked about last summer', 'Dynamo: Amazon’s Highly Available Key-value Store'],
  ['that old paper on clocks from the 70s', 'Time, Clocks, and the Ordering of Events in a Distributed System'],
  ['lamport thing from january', 'Time, Clocks, and the Ordering of Events in a Distributed System'],
  ['blog post about random waits between retries', 'Exponential Backoff and Jitter'],
  ['essay by a doctor about root causes', 'How Complex Systems Fail'],
  ['the book someone recommended last month', 'Building Microservices'],
  [
    'video about caching from the spring meetup',
    'What are distributed caches, and how do they manage data consistency?',
  ],
  ['the tool that kills servers randomly', 'Chaos Monkey'],
  ['that site where you can watch raft elections', 'Raft Consensus Algorithm'],
  ['talk about the fast food chain running kubernetes', "Chick-Fil-A: Milking the Most Out of 1000's of K8s Clusters"],
  ['kleppman book', 'Designing Data-Intensive Applications'],
  ['youtube video with the two armies', "The Two Generals' Problem"],
  ['uber workflow thing', 'Cadence'],
  ['twitter library with the retry budget', 'Finagle'],
  ['the talk from 2014 about not needing consensus', 'Consistency without consensus in production systems'],
  ['hacker news thread on systems thinking', 'Ask HN: Any recommended resources to develop system thinking?'],
  ['university course with labs, MIT I think', 'MIT 6.824: Distributed Systems'],
  ['book on writing services in golang', 'Distributed Services with Go'],
  ['when did we discuss the thundering herd', 'Retry storms'],
  ['customers got billed twice because of two leaders', 'Leader election without writing our own Raft'],
  ['deleted items reappearing in the cart', 'Eventual consistency and the shopping cart'],
  ['how to rename a column in a huge table', 'Changing a schema with no downtime'],
  ['someone said their runbook was on the wiki that went down', 'Our first game day'],
  ['too many alerts at night', 'On-call without burnout'],
  ['oncall discussion in november', 'On-call without burnout'],
  ['using postgres as a job queue', 'Kafka or RabbitMQ for a team of four?'],
  ['flaky tests cicd', 'Is our CI/CD pipeline a distributed system?'],
  ['the team that merged their nodejs microservices', 'Should we go back to a monolith?'],
  ['expensive traffic between AWS zones', 'Why is our cloud bill mostly network?'],
  ['what was that outbox pattern we discussed in july', 'Sagas or two-phase commit?'],
  ['cache stampeed after release', 'Cache stampedes after a deploy'],
  ['EKS frustrations back in 2023', 'Distributed systems at high scale without k8s (pain points)'],
  ['rewrote their proxy in Go', 'Migration to Go and personal experience'],
  ['notes from the september meetup', 'Chat #12: Breaking things on purpose'],
  ['the article that starts with cricket streaming', 'Discovering distributed systems'],
  ['who organizes this meetup', 'Who runs this'],
  ['is there a code of conduct', 'Code of conduct'],
]
