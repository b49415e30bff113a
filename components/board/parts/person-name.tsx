'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/context.tsx'
import { Badge } from '#components/ui/badge.tsx'
import type { PersonView } from '#lib/board/view/view'

/**
 * A person's name in a list, marked as guest, as the viewer, or as away. Who is away is known as of the last refresh, so only
 * lists that refresh it may say so.
 */
export function PersonName({
  person: { id, name, guest },
  mine,
  fresh = true,
}: {
  person: Pick<PersonView, 'id' | 'name' | 'guest'>
  mine: boolean
  fresh?: boolean
}): ReactNode {
  const away = useBoard(({ here, index }) => fresh && !mine && index.people.has(id) && here?.includes(id) === false)
  return (
    <>
      <span className={away ? 'person-name text-muted' : 'person-name'}>
        <bdi>{name}</bdi>
        {guest ? <span className="text-muted"> (guest)</span> : null}
      </span>
      {mine ? <Badge>You</Badge> : null}
      {away ? <span className="fact text-muted">Away</span> : null}
    </>
  )
}
