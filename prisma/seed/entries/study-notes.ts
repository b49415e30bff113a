import type { SeedEntry } from '#prisma/seed/types'

const markdown = `
These notes are for you if you’ve built things that run on one machine, and you’re about to build something that doesn’t. Think
of them as a map, not a course. Each part has the question, the usual answers, and what’s still open.

## What makes it different

*System design* is about keeping a large amount of software understandable. *Distributed systems* is narrower: it’s about what
changes when the parts run on machines that share neither memory nor a clock, and that can fail one at a time. Suddenly you need
an answer to four questions that a single process answers for free: **coordination** (who does this?), **communication** (did
they get the message?), **synchronization** (what happened first?), and **failure** (are they gone, or just slow?).[^slow]

The first three have answers. The fourth doesn’t, at least not in general, and most of the other problems turn out to be that one
in disguise. Our [[Distributed systems]] page has the definition and some background.

Every design has three goals, and they usually compete:

- **Resilience**: part of the system can fail without taking down the rest. The price is copies, and copies have to agree.
- **Scalability**: more load means more machines, not a new design. The price is that no single place knows everything.
- **Maintainability**: someone who wasn’t there can change it. The price is giving up some of the clever ideas you had for the
  other two.

How would you measure them? For scalability, start with throughput per machine, and watch the latency of the slowest one percent.
For resilience, measure the time from a failure to the next correct answer. No one has a good number for maintainability, but
the time from someone’s first day to their first deploy is better than most.

## Eight things that aren’t true

Peter Deutsch and his colleagues at Sun collected the assumptions that people make without noticing. Turn each one into a question
about your own design.

| The assumption                        | The question                                                 |
| ------------------------------------- | ------------------------------------------------------------ |
| The network is reliable               | What does the caller do when no answer comes?                |
| Latency is zero                       | How many round trips does one click take?                    |
| Bandwidth is infinite                 | What happens to the page when someone has 10,000 of these?   |
| The network is secure                 | Who can reach this port, and how do we know who they are?    |
| The topology doesn’t change           | Where is an IP address hard-coded?                           |
| There is one administrator            | Who else can restart this, and who do they tell?             |
| Transport is free                     | What does serialization cost, in money and in milliseconds?  |
| The network is homogeneous            | What does the oldest client that still calls us understand?  |

The first two do most of the damage. A swarm of robots that has to spread out but stay within radio range deals with the first one
all day. A web service deals with it on a bad Tuesday.

## Why split at all?

There are four good reasons, and it helps to know which one is yours:

1. Load comes in bursts, and you can scale each part separately and replace it when it dies.
2. You can test and ship in smaller pieces.
3. Each team can own a part and make its own decisions.
4. Each part can use the tool that fits, and switch later.

“It’ll be simpler” isn’t one of them. When a function call becomes a request, it picks up a timeout, a retry, a version, and someone
to page. If only the third reason applies to you, modules with clear owners may be enough.

### Where to draw the line

The usual advice is to split by *what the business does*, not by technical layer. Principles that were written for classes hold up
for services too: a part should have one reason to change, you should be able to extend it without a rewrite, and things that change
for the same reason should ship together. The last one, the common closure principle, is the first to go when you split in the wrong
place. If every feature touches three services, you have one service in three places.

## Data: one database each, or one for all?

The textbook gives every service its own database. A schema change in one service then can’t break another, and you can keep a graph
in a graph database and orders in a relational one. What you lose are joins and transactions. What used to be one statement is now a
series of requests, and anything can happen between them.

A shared cache is a trade-off too. It’s one hop further away than a cache inside your process, but it’s still there after one of your
servers crashes. Then there’s the question of when to write:

- *Write-through* writes to the cache and the database before it answers. It’s slower, but what you’ve confirmed is safe.
- *Write-back* answers right away and writes to the database later. That saves calls, but a crash in between loses data you’ve
  already confirmed.

Make that gap visible in your code. Here’s one way to do it:

~~~go
// Put returns once the value is in the cache. It's durable
// only after Flush has returned without an error. Until then,
// a crash loses it, even though the caller got an answer.
func (c *WriteBack) Put(key string, value []byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.entries[key] = value
	c.dirty[key] = struct{}{}
}

// Flush stores everything that's dirty. What fails stays dirty,
// so the next Flush tries it again: at least once.
func (c *WriteBack) Flush(ctx context.Context) error {
	for key, value := range c.takeDirty() {
		if err := c.store.Put(ctx, key, value); err != nil {
			c.markDirty(key)
			return fmt.Errorf("flush %q: %w", key, err)
		}
	}
	return nil
}
~~~

Between \`takeDirty\` and \`markDirty\`, someone may put a newer value. Whether that’s a bug depends on whether \`store.Put\` can write
the older value after the newer one. It usually can.

## Calls or messages?

A remote call waits. While it waits, it holds on to a thread, memory, and someone’s patience. If the service it calls is slow, the
caller is slow too, and so is whoever calls the caller. With messages, you send one and move on. A broker keeps it until someone is
ready for it, so both sides don’t have to be up at the same time.

Microsoft’s guide to microservices goes the furthest. It advises against any chain of synchronous requests between services, even for
queries, because one failed link fails the whole request. Taken literally, that means copying data to where it’s read and living with
copies that are out of date.[^late]

Messages don’t get rid of failures. They move them. A broker can promise *at least once* or *at most once*. You get “exactly once” only
from the whole system: delivery at least once, and a receiver that recognizes what it has already handled.

Which protocol you need depends on your traffic. AMQP, which RabbitMQ uses, works well for transactions that need an acknowledgment. DDS,
which ROS 2 uses, works well for sensor data that goes to many readers on your own network.

## Monitoring and load testing

There are two kinds of tools, and they answer different questions. Prometheus with Grafana, or Kibana for logs, show you what the system
is doing *now*. Locust, JMeter, and Gatling show you what it would do under more load. A load test tells the truth only if it does what
your users do. A hundred clients that politely wait for each answer will never show you a queue that keeps growing.

## Small steps

A plan that fits into your evenings:

1. Write one sentence about every term you don’t know, in your own words. A link doesn’t count.
2. Build a key-value store over a network, in Go, with a book to guide you: first one node, then a log, then a second node.
3. Build tic-tac-toe for a crowd. It sounds like a toy, but you’ll need consensus, sessions, and reconnects.

[[Discovering distributed systems]] shows how one person took the second step.

## Open questions

Go makes it cheap to wait for many things at once, but it doesn’t tell you what to do when half of them never show up. And does
functional programming on top of an orchestrator such as Kubernetes make state more predictable, or does it only move the state to where
you don’t look? It’s hard to say. Here are the questions we’d love to hear your take on.

[^slow]: If a network can delay messages for any length of time, no one can tell a crashed process from a slow one. Fischer, Lynch, and
    Paterson showed in 1985 what that means: if even one process can crash, no deterministic protocol is guaranteed to reach consensus.
    Real protocols are always safe, and make progress only while the network behaves.

[^late]: How out of date is a number you can measure and show. A page that says “as of 10:42 AM” is honest. One that doesn’t is just
    lucky.
`

/** A sample page, based on a member's study notes. */
export const studyNotes: SeedEntry = {
  slug: 'study-notes-distributed-systems',
  kind: 'study-notes',
  title: 'Study notes: distributed systems',
  description: 'Moving from one machine to many: what changes, what people usually do about it, and what’s still open.',
  author: null,
  day: '2023-04-20',
  startHere: true,
  sources: [
    { label: 'an engineer’s study notes', url: null },
    {
      label: 'Fallacies of distributed computing',
      url: 'https://en.wikipedia.org/wiki/Fallacies_of_distributed_computing',
    },
    { label: 'Pattern: Database per service', url: 'https://microservices.io/patterns/data/database-per-service.html' },
    {
      label: 'Communication in a microservice architecture',
      url: 'https://docs.microsoft.com/en-us/dotnet/architecture/microservices/architect-microservice-container-applications/communication-in-microservice-architecture',
    },
    {
      label: 'RPC vs. messaging: which is faster?',
      url: 'https://particular.net/blog/rpc-vs-messaging-which-is-faster',
    },
  ],
  ideas: [
    'What does Go give us for resilience, and what does it leave to us?',
    'How do you measure maintainability?',
    'When is a shared cache the right answer?',
    'Do Kubernetes and functional programming make state more predictable?',
    'Can you build robots without ROS?',
  ],
  markdown,
}
