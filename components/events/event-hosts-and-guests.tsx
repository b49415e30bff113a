import { Users } from 'lucide'
import type { ReactNode } from 'react'
import { GuestNames } from '#components/events/guests/guest-names.tsx'
import { HostedBy } from '#components/site/hosted-by.tsx'
import { Avatars } from '#components/ui/avatar.tsx'
import { Icon } from '#components/ui/icon.tsx'
import type { TopicsAndGuests } from '#domains/board/queries-topics-and-guests'
import { rsvpCountText } from '#domains/events/seats-and-waitlist/view'
import type { EventView } from '#domains/events/view'
import type { SiteView } from '#domains/site/view'
import { t } from '#lib/translation/t'

type Props = {
  event: EventView
  site: SiteView
  gathering: Pick<TopicsAndGuests, 'names' | 'showsAvatars'>
  past: boolean
}

/** A past event names no host: the site knows only today's, who may have taken over since. */
export function EventHostsAndGuests({ event, site, gathering: { names, showsAvatars }, past }: Props): ReactNode {
  const count = event.status === 'cancelled' ? '' : attendanceText(event, past)
  const hasGuests = names.length > 0 || count !== ''
  if (past && !hasGuests) return null

  return (
    <div className="event-people">
      {past ? null : <HostedBy site={site} showsAvatars={showsAvatars} />}
      {hasGuests ? (
        <div className="people-row">
          {showsAvatars && names.length > 0 ? (
            <Avatars names={names} total={event.going} most={3} />
          ) : (
            <span className="people-mark">
              <Icon of={Users} />
            </span>
          )}
          <div>{names.length > 0 ? <GuestNames names={names} going={event.going} /> : count}</div>
        </div>
      ) : null}
    </div>
  )
}

/** Returns "12 came", "12 RSVPs" (attendance wasn't counted) or "12 going". Never "0 going", which puts people off. */
function attendanceText({ came, going }: EventView, past: boolean): string {
  if (past && came !== null) return t('{count, plural, one {# person} other {# people}} came', { count: came })
  if (going === 0) return ''
  return past ? rsvpCountText(going) : t('{count, plural, one {# going} other {# going}}', { count: going })
}
