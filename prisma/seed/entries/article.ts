import type { SeedEntry } from '#prisma/seed/types'

const markdown = `
## It started with cricket

It started with a number on a screen. An engineer was watching a stream of the Indian Premier League, and the stream said
that 620 million people were watching with him.[^viewers] It didn’t stutter. He builds web applications for a living, and he
knew what his own would do with a thousandth of that: hang for a long time, then show an error page.

What kept the stream up was a content delivery network: the same few seconds of video, copied to machines close to the
viewers, so that most requests don’t travel far. That explained the stream. It also made him wonder what else he’d have to
know to build something like it, and that led to a year of learning. This article retells that year, with a few comments
of our own. It’s one person’s path, so take what works for you.

## Four ideas before any code

The textbook definition: a distributed system is a set of independent computers that *appears to its users as one*. Search is
the everyday example. You see one box and one button. Behind them are more machines than you’ll ever need to know about. The
important word is *appears*, and four ideas explain how that works.

### Scalability

As load grows, the system has to grow with it. A bigger machine is the easy answer, until you own the biggest one there is.
*More* machines is the answer that keeps working, but you need a way to split up the work so that the parts rarely need each
other. That’s the hard part. If you spread your users over twenty machines and then ask all twenty to render one page, you’ve
bought nineteen new ways to be slow.

### Fault tolerance

With enough machines, some are always broken. Fault tolerance means that your users don’t notice: data and work exist more than
once, and another copy takes over. For each copy, ask *who decides* that it takes over, and what happens if the one it replaces
was only slow.

### Concurrency

Exam results come out at noon, and everyone checks at noon. The requests arrive together, touch the same records, and can’t
get in each other’s way. On one machine, you take a lock. Across machines, a lock is a message, and whoever holds it may have
crashed.

### Consensus

Some friends want to pick a restaurant. A few don’t answer, the rest are split, and no one gets dinner. Machines that have to
agree on a leader, or on the next entry in a log, have the same problem. There are algorithms for it: Paxos, Raft, and the
Byzantine kind for when some of your friends lie.

Most of them rely on the same trick: a majority. Any two majorities share at least one member, so whatever one majority decided,
someone in the next one was there. A group of five can lose two members. A group of four can lose only one. That’s why
clusters usually have an odd size.

## First steps: watch, then read

He started with lectures. Prashant Shenoy of the University of Massachusetts Amherst posts his courses on operating systems
and distributed systems (CMPSCI 677) online, with a video and notes for every class. MIT’s 6.824 came next. It goes deeper and
assigns papers to read before each lecture.

Two books went with them. *Designing Data-Intensive Applications* by Martin Kleppmann explains what databases and queues
promise and how they keep those promises. *Distributed Systems* by Andrew Tanenbaum covers the field from end to end. You can
read the first one in bed. For the second, you’ll want a desk. He also read blog posts and, as he freely admits, asked a
chatbot a lot of questions. That’s fine when you need a tenth explanation, and risky when you need the first.

Lectures make you feel like you get it. Building something tells you whether you do.

## The basics

Learn about four things before you write any code, at least enough to recognize them when they bite:

1. **Networking.** What TCP promises, what it doesn’t, and what a timeout can and can’t tell you.
2. **Consensus.** Paxos for the idea, Raft for the details.
3. **Storage.** What a write-ahead log is for, and when your data is really on disk.
4. **Load balancing.** How a request finds a machine, and how it finds another one when that machine is gone.

Then comes his most important advice: *don’t just read about it, build it.* A key-value store on your own laptop is the right
size. Open sockets between a few processes and let them find each other. (HashiCorp’s \`memberlist\` does the gossip, if that’s
not the part you want to learn.) Then make a \`put\` on one of them visible to a \`get\` on another. In one evening, you’ll run
into threads, serialization, and replication. Within a week, you’ll run into a bug you can’t reproduce.

## Why Go

He picked Go, and his reasons hold up. Goroutines and channels make it natural to wait for several things at once. Programs
compile fast, start fast, and use little memory. Colleagues who don’t write Go can still read it. And the standard library
comes with everything you need for networking.

We’d add a fifth reason. In Go you have to *write down* what happens on an error, at every call, until asking becomes a habit.
If that sounds tedious, you haven’t been paged yet.

## Four things to build

### Remote procedure calls

The first project was a library for calling a function on another machine. It follows the 1984 paper by Birrell and Nelson that
named the parts: a *stub* on the caller’s side packs the arguments, the transport carries them, and a stub on the other side
unpacks them and calls the real function. Go’s \`gob\` did the packing, and goroutines and channels matched answers with calls.

Stripped down, the caller’s half is one map and one question:

~~~go
// Call sends a request and waits for its answer. An error means
// that no answer came in time. It doesn't mean that nothing
// happened: the other side may have done the work.
func (c *Client) Call(ctx context.Context, method string, args, reply any) error {
	id := c.next.Add(1)
	answer := make(chan Response, 1)
	c.waiting.Store(id, answer)
	defer c.waiting.Delete(id)

	if err := c.send(Request{ID: id, Method: method, Args: args}); err != nil {
		return err
	}
	select {
	case response := <-answer:
		return response.Into(reply)
	case <-ctx.Done():
		return ctx.Err()
	}
}
~~~

The comment is the lesson. To the caller, a lost request and a lost answer look the same. If \`Call\` tries again, the method may
run twice. If it doesn’t, the method may never have run. The fix is one level up: let the *caller* choose the ID, and let the
receiver remember the IDs it has handled. Then it’s safe to try again. The boards on this site do that with every click.

### A key-value store

The second project used the first: several nodes, each with a full copy, passing writes on to the others. It works right away,
and it’s wrong in interesting ways. Stop a node, write something, start the node again, and read from it. Write to two nodes at
the same moment, then ask all of them what they have. Each of these experiments leads straight to the next project.

### Raft

Raft was designed to be easy to understand, and the paper delivers. It splits consensus into three parts you can build one at a
time:

- **Electing a leader.** Every node waits for a heartbeat, each for a random time. The first one to run out of patience asks for
  votes, and a majority makes it the leader for one *term*.
- **Replicating a log.** The leader adds each client request to its log and sends it to the others. Once a majority has stored
  an entry, it’s *committed* and stays that way.
- **Staying safe.** A node votes only for candidates whose log is at least as complete as its own. That way, no leader can be
  missing a committed entry.

Spend some time on the heartbeat. If it’s too slow, it takes a while to notice a dead leader. If the timeout is too short, a slow
network takes down healthy leaders, and your cluster does nothing but hold elections. There’s no right value, only one that
fits your network. You’ll hear that a lot from now on.

The things a node can never forget fit in a few lines:

~~~rust
/// Written to disk before any answer goes out. A node that
/// forgets its vote can vote twice in one term, and then
/// there are two leaders.
struct Persistent {
    current_term: u64,
    voted_for: Option<NodeId>,
    log: Vec<Entry>,
}
~~~

### A file store

His latest project stores whole files: cut into chunks, the chunks spread over several nodes, and a log that says which chunk is
where. It needs all four of the basics, and it raised two questions that no lecture had prepared him for. What do you do with
chunks that no file uses anymore? And how do you find out that a disk has been lying to you?

## What we’d add

Three more things are worth doing.

**Break it on purpose, and early.** Run \`kill -9\` on a process in the middle of a write. Drop one packet in ten. Set one machine’s
clock back an hour. A system that has never failed isn’t robust. It’s untested.[^test]

**Write down what you promise.** For each operation, write one sentence about what the caller can assume after a yes, after a no,
and after silence. It’s surprisingly hard, and the sentence you can’t finish is where the bug is.

**Do it with someone.** His own advice ends there too: start with the basics, write code instead of only reading about it, use the
courses and books that are out there, and find people to argue with. You can do the first three alone. The coffee is for the
fourth.

Our [[Study notes: distributed systems]] turn the same topics into questions, and [[Distributed systems]] explains the terms.

[^viewers]: Viewer counts are made for advertisers, and everyone counts differently. What matters here is the order of
    magnitude.

[^test]: Kyle Kingsbury made this his job with Jepsen. Its reports on popular databases are the best thing to read on what
    consistency means once someone checks.
`

/** A sample article, based on an engineer's account of how he learned. */
export const article: SeedEntry = {
  slug: 'discovering-distributed-systems',
  kind: 'article',
  title: 'Discovering distributed systems',
  description:
    'One engineer learns by building remote calls, a key-value store, Raft, and a file store. Here’s what each one taught him.',
  author: null,
  day: '2024-07-17',
  startHere: true,
  sources: [
    { label: 'an engineer’s blog article, “Discovering Distributed Systems” (2024)', url: null },
    { label: 'In Search of an Understandable Consensus Algorithm', url: 'https://raft.github.io/raft.pdf' },
    {
      label: 'Implementing Remote Procedure Calls',
      url: 'http://www.bitsavers.org/pdf/xerox/parc/techReports/CSL-83-7_Implementing_Remote_Procedure_Calls.pdf',
    },
  ],
  ideas: [
    'What did you build to learn, and what did it teach you?',
    'How do you choose a heartbeat and a timeout?',
    'What can a caller assume when no answer comes?',
  ],
  markdown,
}
