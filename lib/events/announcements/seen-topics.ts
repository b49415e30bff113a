import { createHash } from 'node:crypto'
import type { MailBlock } from '../../mail/layout.ts'
import type { Teaser } from '../mail-parts.ts'

// Anyone can propose or reword a topic, also while emails wait to be sent. So they show only titles that an organizer has seen.
// Those are stored as hashes, so that no copy stays when an author takes their words back.

const hashOf = (title: string) => createHash('sha256').update(title).digest('hex').slice(0, 32)

/** The teaser for a preview, with today's topics. Saving `topics` as `Event.inviteTopics` lets them go out. */
export async function previewTeaser(
  event: { id: string },
  teaser: Teaser,
): Promise<{ blocks: MailBlock[]; topics: string }> {
  const blocks = await teaser(event, () => true)
  const titles = blocks.flatMap((block) => ('notes' in block ? block.notes : []))
  return { blocks, topics: titles.map(hashOf).join('.') }
}

/** The teaser for an email that is sent. */
export function seenTeaser(event: { id: string; inviteTopics: string }, teaser: Teaser): Promise<MailBlock[]> {
  return teaser(event, (title) => event.inviteTopics.includes(hashOf(title)))
}
