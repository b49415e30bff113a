import { readTopicsToCarryOver } from '#domains/board/store/carry-over'
import { isolateBidi, type MailBlock } from '#domains/mail/render-html-and-text'
import { db } from '#lib/db/client'
import { t } from '#lib/translation/t'

const maxNamedTopics = 3

/**
 * The "Still interested?" part of an email: a guest's topics from the last meeting that can be carried over, with a
 * link to answer. Empty if there are none. Anonymous topics are not named, since emails get forwarded.
 */
export async function buildCarryOverMailBlocks(
  { personId, eventId }: { personId: string; eventId: string },
  link: string,
): Promise<MailBlock[]> {
  const waiting = await readTopicsToCarryOver(db(), eventId, { authorId: personId, from: 'last' })
  if (waiting.length === 0) return []
  const open = waiting.filter(({ anonymous }) => !anonymous)
  const lines = open.slice(0, maxNamedTopics).map(({ title }) => t('“{title}”', { title: isolateBidi(title) }))
  const more = waiting.length - lines.length
  if (more > 0)
    lines.push(
      lines.length > 0
        ? t('and {count} more', { count: more })
        : t('{count} that you proposed anonymously', { count: more }),
    )
  return [
    {
      text: `${t('Still interested? You proposed this before, and we didn’t get to it:')}\n${lines.join('\n')}\n`,
      links: [
        { label: waiting.length === 1 ? t('Bring it back or drop it') : t('Bring them back or drop them'), url: link },
      ],
    },
    { small: t('If you do neither, someone else may bring it up.') },
  ]
}
