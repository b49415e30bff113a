import { CircleDot, Coffee, MessagesSquare, NotebookPen, StickyNote } from 'lucide'
import type { ReactNode } from 'react'
import { IconTile } from '#components/ui/date-and-icon-tiles.tsx'

const steps = [
  { icon: StickyNote, title: 'Collect', text: 'Everyone adds topics, before the event or in the first few minutes.' },
  { icon: CircleDot, title: 'Vote', text: 'Everyone gets a few votes. The topic with the most goes first.' },
  {
    icon: MessagesSquare,
    title: 'Discuss',
    text: 'Five minutes per topic. The moderator keeps time, and anyone can take notes.',
  },
  {
    icon: Coffee,
    title: 'Another sip?',
    text: 'When the cup is empty, vote with your thumb: up for a few more minutes, down for the next topic.',
  },
  {
    icon: NotebookPen,
    title: 'Keep',
    text: 'The board turns into the notes. Topics we didn’t get to wait for next time.',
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
