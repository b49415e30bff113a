import { describe, expect, it } from 'vitest'
import { topicSectionsOf } from '#domains/notes/topics/rules'
import { assignTopicSlugs, type SavedTopic } from '#domains/notes/topics/rules-slugs'
import { renderMarkdownOrThrow } from '#lib/markdown/render'

const sections = (markdown: string) => topicSectionsOf(renderMarkdownOrThrow(markdown).tree)

describe('the topics of notes', () => {
  it.each(['Agenda', 'Topics discussed'])('has a topic once that “%s” also lists', (heading) => {
    expect(sections(`## ${heading}\n### Pager\n## Pager\nLoud`)).toMatchObject([{ title: 'Pager', text: 'Loud' }])
  })

  it.each([
    ['## Raft\n\n### Takeaways\n\n- Logs\n\n## Not reached\n\n- Paxos', { Raft: 'Logs' }],
    ['# April\n\nHello\n\n## Raft\n\nLogs\n\n## Paxos', { Raft: 'Logs', Paxos: '' }],
    ['# Raft\n\n## Logs\n\n# Paxos', { Raft: 'Logs', Paxos: '' }],
    ['# Raft\n\n## Takeaways\n\nLogs', { Raft: 'Logs' }],
    ['## Attendees\n\nAna\n\n## Topics\n\n### Raft\n\nLogs\n\n## Actions\n\nRead', { Raft: 'Logs' }],
    ['## Raft\n\nLogs[^1]\n\n[^1]: Long ones', { Raft: 'Logs' }],
    ['## Actions\n\n### Ana\n\nRead', {}],
    ['## Raft\n\nLogs\n\n## Next steps\n\n- Read\n\n## To-dos:\n\n- Buy', { Raft: 'Logs' }],
    ['Only words.', {}],
    ['## Welcome\n\nHi\n\n## What we discussed\n\n### Raft\n\nLogs\n\n## Paxos', { Raft: 'Logs', Paxos: '' }],
    ['# May\n\n## Attendees\n\n## Topics Discussed:\n\n### Raft\n\n#### Logs', { Raft: 'Logs' }],
    ['## Mai\n\n### Hallo\n\n### Besprochene Themen\n\n#### Raft', { Raft: '' }],
    ['# May\n\n## Topics discussed\n\n- Raft\n\n## Raft', { Raft: '' }],
    ['## Raft\n\n## Notes\n\n### Paxos', { Raft: '' }],
    ['## Kafka\n### What we discussed\n#### Pros\n#### Cons\n## Raft', { Kafka: 'Pros · Cons', Raft: '' }],
    ['# Next steps\n## Raft\n- a\n## Paxos\n- b', { Raft: 'a', Paxos: 'b' }],
    ['## Hiring\n3 votes\n## Topics discussed\n### Raft', { Hiring: '', Raft: '' }],
    ['## Attendees\n### Remote\n## Topics\n### Raft', { Raft: '' }],
    ['## Kafka\n\n### Topics\n\n#### Names', { Kafka: 'Names' }],
    ['## Welcome\n\n## Queues\n\n### One\n\n### Two', { Welcome: '', Queues: 'One · Two' }],
    ['## Topics\n\n### Raft\n\n## Actions\n\n### Ana\n\n- Read', { Raft: '' }],
    ['## Raft\n\n5 votes, 10 minutes\n\n- Terms.\n- Takeaway: Logs\n- [x] Read', { Raft: 'Logs · Terms. Read' }],
    ['## Raft\n\nTerms\nDecision: Use it\n\n### Links\n\n- Paper', { Raft: 'Terms · Use it · Paper' }],
    ['## Raft\n\nWarning: slow\n\n### Elections\n\nRare', { Raft: 'Warning: slow · Elections · Rare' }],
  ])('are found in %j', (markdown, expected) => {
    expect(Object.fromEntries(sections(markdown).map(({ title, text }) => [title, text]))).toEqual(expected)
  })
})

describe('the address of a topic', () => {
  /** Saves the versions in turn. A topic’s id is its first slug. */
  function addresses(...versions: string[]): string[] {
    const save = (saved: SavedTopic[], markdown: string) =>
      assignTopicSlugs(sections(markdown), saved, true).map((topic) => ({
        id: topic.slug,
        ...topic,
      }))
    return versions.reduce(save, []).map(({ id, slug, formerSlugs }) => `${id}: ${[...formerSlugs, slug].join(' > ')}`)
  }

  it('stays when topics are added, moved and rewritten', () => {
    expect(addresses('## A\n\none\n\n## B\n\ntwo', '## C\n\n## B\n\nnew\n\n## A\n\ntwo')).toEqual([
      'c: c',
      'b: b',
      'a: a',
    ])
  })

  it('follows a new title, and the former one redirects', () => {
    const text = '\n\nThe pager rang all night.'
    expect(addresses(`## Ben’s outage${text}`, `## New\n\n## On call${text} Twice.`)).toEqual([
      'new: new',
      'bens-outage: bens-outage > on-call',
    ])
    expect(addresses('## Tail latncy\n\nOld', '## Tail latency\n\nNew')).toEqual([
      'tail-latncy: tail-latncy > tail-latency',
    ])
    expect(addresses('## A', '## B', '## A')).toEqual(['a: b > a'])
  })

  it('is not handed to another topic in the same place', () => {
    expect(addresses('## Raft\n\nLogs and leaders', '## Hiring\n\nAsk for code')).toEqual(['hiring: hiring'])
  })

  it('tells topics with one title apart', () => {
    const [one, two] = ['## Go\n\none\n\n', '## Go\n\ntwo\n\n']
    expect(addresses(one + two, two + one + one)).toEqual(['go-2: go-2', 'go: go', 'go-3: go-3'])
  })
})
