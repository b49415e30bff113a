import { expect, it } from 'vitest'
import { tagChoicesFor } from '#domains/resources/tags/view-choices'

const existing = ['raft', 'resilience', 'Peer to peer', 'Größe']

it.each([
  ['', ['raft, ', 'resilience, ', 'Peer to peer, ', 'Größe, ']],
  ['RAFT, peer-to-peer', ['RAFT, peer-to-peer, resilience, ', 'RAFT, peer-to-peer, Größe, ']],
  ['raft, r', ['raft, resilience, ']],
  ['logs、resiliency', ['logs, resilience, ']],
  ['to', ['Peer to peer, ']],
  ['grosse', ['Größe, ']],
  ['raft, résilience, peer/to/peer, r', ['raft, résilience, peer/to/peer, resilience, ']],
  ['gros', ['Größe, ']],
  ['raft, resilience, Größe, tea', ['raft, resilience, Größe, tea, Peer to peer, ']],
])('offers existing tags for %j', (text, texts) => {
  expect(tagChoicesFor(text, existing).map((choice) => choice.text)).toEqual(texts)
})
