import type { PhrasingContent } from 'mdast'
import { type CallFinding, removeCallDetails } from '#domains/import/calls/remove-call-details-from-text'
import { nodesIn } from '#lib/markdown/syntax-tree-helpers'

type LabeledText = { label: string; text: string; nodes: PhrasingContent[] }

/** The call details in a row's cell. Its label, words and links may show them only if they are read together. */
export function callDetailsIn({ label, text, nodes }: LabeledText, { hasCall = false } = {}): CallFinding[] {
  const urls = nodes.flatMap(nodesIn).flatMap((node) => (node.type === 'link' ? node.url : []))
  const line = [label && `${label}:`, text, ...urls].join(' ')

  return removeCallDetails(line, { secrets: new Set(), hasCall, isInvitation: true }).findings
}
