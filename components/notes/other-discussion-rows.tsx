import type { ReactNode } from 'react'
import { MarkdownLink } from '#components/ui/markdown.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import {
  discussionPathOf,
  type OtherDiscussion,
  type OtherDiscussions,
} from '#domains/notes/topics/view-other-discussions'
import { cutAtWord } from '#lib/text/unicode'
import { formatDayBeside } from '#lib/time/local-format'
import { tIn } from '#lib/translation/t'
import { LabeledPart } from './notes-parts.tsx'

const maxQuoteLength = 200

type Props = { title: string; others: OtherDiscussions; labelLevel: number }

/** The rows "Before" and "Later" of a topic: what the nearest meetings said about its subject. */
export function OtherDiscussionRows({ title, others, labelLevel }: Props): ReactNode {
  const rows = [
    { label: tIn('an earlier meeting', 'Before'), discussion: others.earlier.get(title) },
    { label: tIn('a later meeting', 'Later'), discussion: others.later.get(title) },
  ]

  return rows.map(({ label, discussion }) =>
    discussion ? (
      <LabeledPart key={label} label={label} labelLevel={labelLevel} className="notes-row">
        <p className="wrap-anywhere">{sentenceAbout(discussion, others.day)}</p>
      </LabeledPart>
    ) : null,
  )
}

function sentenceAbout(discussion: OtherDiscussion, besideDay: string): ReactNode {
  const values = {
    link: <MarkdownLink href={discussionPathOf(discussion)} />,
    day: formatDayBeside(discussion.day, besideDay),
    words: <bdi>{cutAtWord(discussion.takeaway ?? discussion.title, maxQuoteLength)}</bdi>,
  }

  return discussion.takeaway
    ? tRich('<link>On {day}</link> we said: “{words}”', values)
    : tRich('<link>On {day}</link> we talked about “{words}”', values)
}
