import type { ReactNode } from 'react'
import { CellNote, OnPhone } from '#components/ui/table.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { type Moderation, roleNames } from '#domains/events/roles/view'
import { paths } from '#lib/paths'
import { joinWithAnd, withLabel } from '#lib/text/wording'
import { t } from '#lib/translation/t'

export const findModeratorsLabel = (count: number): string =>
  t('{count, plural, one {Find a moderator} other {Find # moderators}}', { count })

export const answerModeratorOfferLabel = (): string => t('Answer an offer to moderate')

type Props = { eventId: string; moderation: Moderation }

/** A table cell with an event's moderators. It links to Roles while one is missing or waits for an answer. */
export function ModerationCell({ eventId, moderation: { names, missing, hasOffer } }: Props): ReactNode {
  const nextStep =
    hasOffer || missing > 0 ? (
      <TextLink href={paths.organizeModerators(eventId)} className="inline-block">
        {hasOffer ? answerModeratorOfferLabel() : findModeratorsLabel(missing)}
      </TextLink>
    ) : null

  if (names.length === 0)
    return (
      nextStep ?? (
        <OnPhone words={null}>
          <span className="text-muted">{t('No one yet')}</span>
        </OnPhone>
      )
    )

  const { one, many } = roleNames().moderator
  return (
    <>
      <OnPhone words={withLabel(names.length > 1 ? many : one, joinWithAnd(names))}>
        <bdi className="wrap-anywhere">{joinWithAnd(names)}</bdi>
      </OnPhone>
      {nextStep ? <CellNote>{nextStep}</CellNote> : null}
    </>
  )
}
