import { CircleDot, Coffee, MessagesSquare, NotebookPen, StickyNote } from 'lucide'
import type { ReactNode } from 'react'
import { IconTile } from '#components/ui/date-and-icon-tiles.tsx'
import { perLanguage } from '#lib/language'
import { t, tIn } from '#lib/translation/t'

const steps = perLanguage(() => [
  { icon: StickyNote, title: t('Collect'), text: t('Everyone can add topics.') },
  { icon: CircleDot, title: tIn('verb', 'Vote'), text: t('The most wanted topic goes first.') },
  {
    icon: MessagesSquare,
    title: t('Discuss'),
    text: t('Each topic gets five minutes.'),
  },
  {
    icon: Coffee,
    title: t('Another sip?'),
    text: t('Thumbs up for more time, thumbs down for the next topic.'),
  },
  {
    icon: NotebookPen,
    title: tIn('step of Lean Coffee', 'Keep'),
    text: t('We share the notes afterward.'),
  },
])

export function LeanCoffeeSteps(): ReactNode {
  return (
    <ol className="steps">
      {steps().map(({ icon, title, text }) => (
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
