import { ChevronRight } from 'lucide'
import type { ReactNode } from 'react'
import { FailedHealthChecks } from '#components/health/failed-health-checks.tsx'
import { Card } from '#components/ui/card.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { ToDo } from '#lib/events/organizer-to-dos'
import type { Problem } from '#lib/health/rules'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { formatCount } from '#lib/wording'

const links: Record<ToDo['kind'], (count: number, eventId: string) => [words: string, href: string]> = {
  approve: (count, id) => [`Approve ${formatCount(count, 'RSVP')}`, paths.organizeGuests(id)],
  publish: (_, id) => [t('Finish the draft'), paths.organizeEvent(id)],
  announce: (_, id) => [t('Invite subscribers'), paths.organizeAnnounce(id)],
  notes: (_, id) => [t('Publish the notes'), paths.organizeNotes(id)],
  'send-notes': (count, id) => [`Email the notes to ${count} who asked`, paths.organizeNotes(id)],
  offers: (count) => [`Answer ${formatCount(count, 'offer')}`, paths.organizeOffers()],
  reports: (count) => [`Handle ${formatCount(count, 'report')}`, paths.organizeReports()],
  'failed-mails': (count) => [`Check ${formatCount(count, 'failed email')}`, paths.organizeMail()],
}

type Props = {
  problems: readonly Problem[]
  toDos: readonly ToDo[]
  /** How many suggestions for the library await review. */
  suggestions: number
  children: ReactNode
}

/** The organizers' to-do list. `children` lists the open action items from earlier events' notes. */
export function ToDoList({ problems, toDos, suggestions, children }: Props): ReactNode {
  const rows = toDos.map(({ kind, eventId, title, count }) => [...links[kind](count, eventId ?? ''), title] as const)
  if (suggestions > 0)
    rows.push([`Review ${formatCount(suggestions, 'suggestion')} for the library`, paths.organizeSuggestions(), null])
  return (
    <Card as="section" className="mb-5">
      <h2 className="mb-1 text-lead">{t('To do')}</h2>
      <FailedHealthChecks problems={problems} />
      {rows.length > 0 ? (
        <ul className="divide-y divide-line">
          {rows.map(([words, href, title]) => (
            <li key={href}>
              <TextLink href={href} className="title-link flex items-center justify-between gap-4 py-2.5">
                <span className="min-w-0 font-semibold wrap-anywhere">
                  {words}
                  {title ? (
                    <span className="font-normal text-muted">
                      : <bdi>{title}</bdi>
                    </span>
                  ) : null}
                </span>
                <Icon of={ChevronRight} size={18} />
              </TextLink>
            </li>
          ))}
        </ul>
      ) : children || problems.length > 0 ? null : (
        <p className="text-muted">{t('You’re all caught up.')}</p>
      )}
      {children}
    </Card>
  )
}
