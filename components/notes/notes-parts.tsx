import type { Element, Root } from 'hast'
import type { ReactNode } from 'react'
import { cx } from '#components/ui/cx.ts'
import { Markdown } from '#components/ui/markdown.tsx'
import type { NotesPart } from '#domains/notes/topics/view-group-blocks-by-label'
import { labelOfPart, type ShownPart, shownPartsOf } from '#domains/notes/topics/view-shown-parts'

export const rootOf = (children: Element[]): Root => ({ type: 'root', children })

type Props = {
  parts: readonly NotesPart[]
  /** How many levels to shift the writer's headings. */
  shift: number
  /** The heading level of labels such as "Decided". */
  labelLevel: number
  hadClosingRound?: boolean
}

/** The content of a topic, or the text between topics. */
export function NotesParts({ parts, ...rest }: Props): ReactNode {
  // biome-ignore lint/suspicious/noArrayIndexKey: parts have no identity but their position
  return shownPartsOf(parts).map((part, at) => <Part key={at} part={part} {...rest} />)
}

function Part({
  part,
  shift,
  labelLevel,
  hadClosingRound = false,
}: Omit<Props, 'parts'> & { part: ShownPart }): ReactNode {
  const { kind, blocks, anchors } = part
  const label = labelOfPart(part, hadClosingRound)
  const text = <Markdown tree={rootOf(blocks)} shift={shift} className="entry" />
  if (!label) return <div className={`notes-${kind}`}>{text}</div>

  const isTakeaway = kind === 'takeaways' || (kind === 'closing' && !hadClosingRound)

  return (
    <LabeledPart
      label={label}
      labelLevel={labelLevel}
      className={isTakeaway ? 'notes-takeaways' : cx('notes-row', `notes-${kind}`)}
    >
      {anchors.map((id) => (
        <span key={id} id={id} className="notes-anchor" />
      ))}
      {text}
    </LabeledPart>
  )
}

const headings = ['h2', 'h3', 'h4', 'h5', 'h6'] as const

type LabeledPartProps = { label: string; labelLevel: number; className: string; children: ReactNode }

export function LabeledPart({ label, labelLevel, className, children }: LabeledPartProps): ReactNode {
  const Heading = headings[labelLevel - 2] ?? 'h6'

  return (
    <div className={className}>
      <Heading className="notes-label">{label}</Heading>
      {children}
    </div>
  )
}
