'use client'

import { Video } from 'lucide'
import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { Avatar } from '#components/ui/avatar.tsx'
import { Badge } from '#components/ui/badge.tsx'
import { Icon } from '#components/ui/icon.tsx'
import type { Id } from '#domains/board/model/state'
import type { PersonView } from '#domains/board/view/view'
import { t } from '#lib/translation/t'

/** A participant's avatar. Renders nothing for a hidden name, or under the Chatham House Rule. */
export function PersonAvatar({ id }: { id: Id | undefined }): ReactNode {
  const name = useBoard(({ view, index }) => {
    const person = index.people.get(id ?? '')
    return person && !person.hidden && !view.settings.chathamHouse ? person.name : null
  })
  return name ? <Avatar name={name} size="small" /> : null
}

/** A person's avatar and name. Guests are labeled as such if they share a member's name, or with `marksGuests`. */
export function PersonName({ person, marksGuests = false }: { person: PersonView; marksGuests?: boolean }): ReactNode {
  const name = useBoard(({ index }) => (!marksGuests && index.people.get(person.id)?.name) || person.name)
  return (
    <span className="person-name">
      <PersonAvatar id={person.id} />
      <span>
        <bdi>{name}</bdi>
        {marksGuests && person.guest ? <span className="text-muted"> {t('(guest)')}</span> : null}
      </span>
    </span>
  )
}

/** For People and raised hands only. Beside a topic, a note or a thumb, it would name a lone caller. */
export function OnCallBadge({ id, iconOnly = false }: { id: Id; iconOnly?: boolean }): ReactNode {
  const isOnCall = useBoard(({ onCall }) => onCall.includes(id))
  if (!isOnCall) return null

  const icon = <Icon of={Video} size={16} />
  const label = t('On the call')
  if (iconOnly)
    return (
      <span role="img" aria-label={label} title={label} className="badge me-1.5 align-middle">
        {icon}
      </span>
    )

  return (
    <Badge>
      {icon}
      {label}
    </Badge>
  )
}

/** Shows "You" or "Away" beside a name. Pass `fresh={false}` to omit "Away" where the presence data may be outdated. */
export function PersonStatus({ id, fresh = true }: { id: Id; fresh?: boolean }): ReactNode {
  const mine = useBoard(({ me }) => me?.id === id)
  const away = useBoard(({ absent }) => fresh && absent.includes(id))
  if (mine) return <Badge>{t('You')}</Badge>
  return away ? <span className="badge">{t('Away')}</span> : null
}
