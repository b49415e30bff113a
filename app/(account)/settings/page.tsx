import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { requireMember } from '#app/guard'
import { PersonalCalendarFeed } from '#components/events/calendar/personal-calendar-feed.tsx'
import { ModeratedEvents } from '#components/events/roles/moderated-events.tsx'
import { AlwaysNamedSwitch } from '#components/events/rsvp/always-named-switch.tsx'
import { AutoRsvpSwitches } from '#components/events/series/auto-rsvp-switches.tsx'
import { Page, PageHeader, Section } from '#components/layout/page.tsx'
import { EmailChangeForm } from '#components/people/address/email-change-form.tsx'
import { PendingEmailChange } from '#components/people/address/pending-email-change.tsx'
import { ProfileForm } from '#components/people/profile-form.tsx'
import { SearchVisibilitySwitch } from '#components/people/search-visibility-switch.tsx'
import { SignedInDevices } from '#components/people/signed-in-devices.tsx'
import { InvitationEmailsSwitch } from '#components/people/subscriptions/invitation-switch.tsx'
import { UpcomingRsvps } from '#components/people/upcoming-rsvps.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { calendarSubscribeLinks } from '#lib/calendar/subscribe'
import { currentZoneName } from '#lib/date-format'
import { zoneOptions } from '#lib/dates'
import { env } from '#lib/env'
import { getMyRsvps, getSeriesForRegularSignup } from '#lib/events/pages/queries'
import { getModeratedEvents } from '#lib/events/roles/moderators'
import { getIsAlwaysNamed } from '#lib/events/rsvp/name-choice'
import { paths } from '#lib/paths'
import { getCalendarToken } from '#lib/people/account/personal-calendar-url'
import { getOwnSearchVisibility, getPendingAddressChange, getSessions } from '#lib/people/account/queries'
import { getIsSubscribed } from '#lib/people/subscriptions/queries'
import { currentSite } from '#lib/site/cached-settings'
import { t } from '#lib/translation/t'
import {
  askForAddress,
  askForAddressAgain,
  callOffAddress,
  endOneSession,
  endTheOthers,
  leaveEverywhere,
  replaceCalendar,
  saveProfileForm,
  switchAlwaysNamed,
  switchFindable,
  switchInvitations,
  switchRegular,
} from './actions.ts'

export const generateMetadata = (): Metadata => ({ title: t('Settings'), robots: { index: false } })

export default async function SettingsPage(): Promise<ReactNode> {
  const actor = await requireMember(paths.settings())
  const [rsvps, series, moderated, sessions, waiting, subscribed, findable, site, token] = await Promise.all([
    getMyRsvps(actor),
    getSeriesForRegularSignup(actor),
    getModeratedEvents(actor),
    getSessions(actor),
    getPendingAddressChange(actor),
    getIsSubscribed(actor),
    getOwnSearchVisibility(actor),
    currentSite(),
    getCalendarToken(actor),
  ])
  const calendar =
    token &&
    calendarSubscribeLinks(
      env().siteUrl + paths.ownCalendar(token),
      t('My events, {community}', { community: site.name }),
    )
  const zone = actor.timeZone ?? site.timeZone
  return (
    <Page width="text">
      <PageHeader title={t('Settings')} kicker={actor.email} />
      <Section title={t('Profile')}>
        <ProfileForm
          name={actor.name}
          timeZone={currentZoneName(actor.timeZone ?? '')}
          zones={zoneOptions()}
          action={saveProfileForm}
        />
      </Section>
      <Section title={t('Email address')} id="address">
        {waiting ? (
          <PendingEmailChange change={waiting} ask={askForAddressAgain} cancel={callOffAddress} />
        ) : (
          <EmailChangeForm action={askForAddress} />
        )}
      </Section>
      <Section title={t('Your RSVPs')} id="going">
        <UpcomingRsvps rsvps={rsvps} own />
      </Section>
      {calendar ? (
        <Section title={t('Your calendar')} id="calendar">
          <PersonalCalendarFeed links={calendar} action={replaceCalendar} />
        </Section>
      ) : null}
      {series.length > 0 ? (
        <Section title={t('Series')} id="series">
          <AutoRsvpSwitches series={series} action={switchRegular} />
        </Section>
      ) : null}
      {moderated.length > 0 ? (
        <Section title={t('Events you moderate')} id="moderating">
          <ModeratedEvents events={moderated} />
        </Section>
      ) : null}
      <Section title={t('Invitations to future events')} id="invitations">
        <InvitationEmailsSwitch subscribed={subscribed === true} action={switchInvitations} />
      </Section>
      <Section title={t('Your name at events')} id="named">
        <AlwaysNamedSwitch isOn={await getIsAlwaysNamed(actor)} action={switchAlwaysNamed} />
      </Section>
      <Section title={t('Search')} id="search">
        <SearchVisibilitySwitch findable={findable} action={switchFindable} />
      </Section>
      <Section title={t('Your devices')} id="devices">
        <SignedInDevices
          sessions={sessions}
          zone={zone}
          end={endOneSession}
          endOthers={endTheOthers}
          endAll={leaveEverywhere}
        />
      </Section>
      <Section title={t('Your data')}>
        <p className="mb-5 max-w-[36rem] text-muted">
          {t('Download everything we keep about you, or delete your account.')}{' '}
          <TextLink href={paths.privacy()}>{t('What we keep, and for how long')}</TextLink>
        </p>
        <div className="flex flex-wrap gap-3">
          <ButtonLink href={paths.api.ownData()} variant="secondary" plain>
            {t('Download my data')}
          </ButtonLink>
          <ButtonLink href={paths.forgetMe()} variant="secondary">
            {t('Delete my account')}
          </ButtonLink>
        </div>
      </Section>
    </Page>
  )
}
