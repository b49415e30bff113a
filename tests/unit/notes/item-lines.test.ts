import { expect, it } from 'vitest'
import { findItemLines } from '#domains/notes/text/rules-item-lines'

/** For each line, the item that it stands for. */
function itemsOf(lines: string[], ...texts: string[]) {
  const items = texts.map((text) => ({ text }))
  const found = findItemLines(lines, items)
  return lines.map((_, at) => found.find((line) => line.at === at)?.items[0]?.text ?? null)
}

it.each([
  ['i am quiting my job', '- I am quitting my job.'],
  ['teh cach is to slo', '- The cache is too slow'],
  ['Mesure', '- Measure'],
  ['im pregnent', '- I am pregnant'],
  ['alot of databases', '- A lot of data bases'],
  ['i am quiting my job', '- [I am quitting my job](https://example.org/blog/why-i-left-after-ten-years)'],
  ['i was layed off', '- I was laid off'],
  ['had a miscarage', '- Had a miscarriage'],
  ['acme got aquierd', '- Acme got acquired'],
  ['were bankrupt', '- We are bankrupt'],
  ['im on anti depresants', '- I’m on antidepressants'],
  ['quiting job', '- Quitting my job'],
  ['dont recieve alerts at nite', '1. **Don’t** receive alerts at night'],
  ['i am quiting my job', 'Takeaway: I’m quitting my job in March'],
  ['i am quiting my job at Globex because of my boss', '- I am quitting my job'],
  ['at Globex i lost my job', '- I lost my job at Globex'],
  ['le cafe etait tres bon', '- Le café était très bon'],
  ['我要辞职了', '- 我要辞职。'],
  ['Wirte the doc', '- [ ] Write the doc (Mia Member, by May 4)'],
  ['Tail latncy', '## Tail latency'],
  ['Tail latncy', '- Tail latency (3 votes)'],
  ['Tail latncy', 'Together with: Tea; Tail latency'],
  ['https://example.org/papers/raft', '- [The paper](https://example.org/papers/raft)'],
])('finds “%s” in “%s”', (text, line) => {
  expect(itemsOf(['- Something else', line], text)).toEqual([null, text])
})

it.each([
  ['i am quiting my job', '- One of us is looking for a new job'],
  ['i am quiting my job', '- After a long pause somebody said “I am quitting my job”, and everyone applauded'],
  ['We should use Kafka for logs', '- We should use Redis for caching'],
  ['Book the room', '- Book the hall'],
  ['Kafka', '- We left Kafka'],
  ['Observability', '- Observability matters'],
  ['We left Kafka last year', '## Kafka'],
  ['Python 2', '- Python 3'],
  ['https://example.org/papers/raft', '- <https://example.org/papers/paxos>'],
  ['Takeaways', '### Takeaways'],
])('doesn’t find “%s” in “%s”', (text, line) => {
  expect(itemsOf([line], text)).toEqual([null])
})

it('gives an item the lines with its wording, and then no similar one', () => {
  const text = 'Add jitter to retries'

  expect(itemsOf(['- Add jitter to all retries', `- ${text}`, `> ${text}!`], text)).toEqual([null, text, text])
})

it('gives an item only the most similar line', () => {
  const text = 'add jiter to retries'

  expect(itemsOf(['- Add jitter to all our retries', '- Add jitter to retries'], text)).toEqual([null, text])
})

it('gives a line to the item that is most similar to it, and none to the other', () => {
  const [one, other] = ['add jiter to retries', 'add jiter to slow retries']

  expect(itemsOf(['- Add jitter to slow retries'], one, other)).toEqual([other])
  expect(itemsOf([`- ${other}`], one, other)).toEqual([other])
})

it('leaves a topic’s votes and time to the topic', () => {
  expect(itemsOf(['## Tea', '', '*2 votes, 5 minutes*'], '2 votes, 5 minutes')).toEqual([null, null, null])
})
