import type { SeedEntry } from '#prisma/seed/types'

const markdown = `
## What it is

A distributed system is a set of computers that work toward one goal and can only do it by sending each other messages. That
covers more than you might think: the services behind an online store, a game with a hundred thousand players in one world,
or peers that share files with no one in the middle.

How those messages travel is a choice. Plain HTTP, remote calls that look like local functions, and queues that hold a
message until someone reads it are three common ones. Each has its own idea of what happens when no one answers.

## Three things to know

Three properties set these systems apart. Learn them by heart, because most surprises are one of the three:

- **Everything runs at once.** Two parts can do the same thing, or opposite things, and both be right given what they knew.
- **There’s no shared clock.** Every machine has its own, and they disagree. “Last write wins” is a decision about whose
  clock you believe.[^clock]
- **Parts fail on their own.** Some of the system is down, and the rest keeps going without knowing which part.

The third one is behind most of what you’ll see in practice: network partitions, partial failures, and upgrades that have
reached half of the machines. None of that exists on a single computer, so no amount of care there prepares you for it.

## What happened to transparency

For a long time the goal was *location transparency*: code shouldn’t need to know whether the object it calls is in the same
process or across an ocean. That idea has fallen out of favor. A local call either returns or the program crashes. A remote
call has a third outcome: the work may or may not have been done. An interface that hides the difference also hides it from
the only person who could decide what to do about it, the caller.

The CAP theorem makes the same point more formally. While the network is partitioned, a system that keeps answering everywhere
can’t keep all of its answers consistent. It doesn’t say “pick two”. No one picks a partition.

## Where it stands

Industry reports like to place a technology on an adoption curve, somewhere between the innovators and the late majority. The
page this one is based on has that heading with nothing under it, and we’ve left it that way: **unknown**. Half the industry
runs on distributed systems, and few people would say they have them under control. That’s hard to put on a curve.

## What people talk about

A few kinds of talks keep coming back under this topic:

| Kind                       | Talks                                                                                             |
| -------------------------- | ------------------------------------------------------------------------------------------------- |
| Incidents and their aftermath | Debugging Microservices: How Google SREs Resolve Outages; Heretical Resilience: To Repair is Human |
| Moving to an orchestrator  | Forced Evolution: Shopify’s Journey to Kubernetes; Chick-Fil-A: Milking the Most Out of 1000’s of K8s Clusters |
| Tracing across services    | Canopy: Scalable Distributed Tracing & Analysis @Facebook                                         |
| Fault tolerance up close   | Efficient Fault Tolerant Java with Aeron Clustering; Modeling the Real World With Elixir/OTP       |
| Most honest title          | Help! I Accidentally Distributed My System!                                                        |

*No Microservice Is an Island* comes with an interview. The speaker worked at Capital One on the first layer of services behind
the mobile app and the website. It was written in Node, and it checked each request before passing it on to many other
services. Next came Square, where a Ruby on Rails monolith was being split into services. Few people have seen the
road from both ends, and the comparison is the best part. You’ll find all of these talks in [our library](/resources?kind=talk).

## Where to start

Our [[Study notes: distributed systems|study notes]] map out the questions. [[Discovering distributed systems]] follows one
engineer who learned by building.

[^clock]: Leslie Lamport’s 1978 paper, *Time, Clocks, and the Ordering of Events in a Distributed System*, shows how much
    order you can get without asking what time it is.
`

/** A sample page, based on an industry journal's topic page. */
export const topicPage: SeedEntry = {
  slug: 'distributed-systems',
  kind: 'topic',
  title: 'Distributed systems',
  description: 'What the term means, what sets these systems apart, and what people who run them talk about.',
  author: null,
  day: '2023-03-30',
  sources: [
    { label: 'the topic page of an industry journal', url: null },
    { label: 'Distributed computing', url: 'https://en.wikipedia.org/wiki/Distributed_computing' },
  ],
  ideas: ['Which of the three properties surprised you last?', 'What did location transparency get right?'],
  markdown,
}
