import { CircleDot, Coffee, MessagesSquare, NotebookPen, StickyNote } from 'lucide'
import type { ReactNode } from 'react'
import { IconTile } from '#components/ui/date-and-icon-tiles.tsx'

const steps = [
  { icon: StickyNote, title: 'Collect', text: 'Everyone can add topics.' },
  { icon: CircleDot, title: 'Vote', text: 'The most wanted topic goes first.' },
  {
    icon: MessagesSquare,
    title: 'Discuss',
    text: 'Each topic gets five minutes.',
  },
  {
    icon: Coffee,
    title: 'Another sip?',
    text: 'Thumbs up for more time, thumbs down for the next topic.',
  },
  {
    icon: NotebookPen,
    title: 'Keep',
    text: 'We share the notes afterward.',
  },
]

export function LeanCoffeeSteps(): ReactNode {
  return (
    <ol className="steps">
      {steps.map(({ icon, title, text }) => (
        <li key={title}>
          <IconTile of={icon} />
          <div>
            <h3 className="text-lead">{title}</h3>
            <p className="text-muted">{text}</p>
          </div>
        </li>
      ))}
    </ol>
  )
}
