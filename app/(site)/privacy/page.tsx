import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { Page, PageHeader, Section } from '#components/layout/page.tsx'
import { BackupPrivacyText } from '#components/privacy/backup-retention-text.tsx'
import { CookieTable, RetentionTable } from '#components/privacy/privacy-tables.tsx'
import { Prose } from '#components/privacy/prose-wrapper.tsx'
import { RetainedDataList } from '#components/privacy/retained-data-list.tsx'
import { SiteMarkdown } from '#components/site/site-markdown.tsx'
import { splitEmailAddress } from '#components/ui/mailto.ts'
import { ObfuscatedEmailAddress } from '#components/ui/obfuscated-email-address.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import { getBackupStatus } from '#domains/health/queries'
import { afterDeletion, storedUntilDeletion } from '#domains/privacy/rules-data-kept-after-deletion'
import { retentionRules } from '#domains/privacy/rules-retention'
import { cookies } from '#domains/privacy/view'
import { getSiteTextsWithResolvedLinks } from '#domains/resources/mentions/queries'
import { currentSite } from '#domains/site/cached-settings'
import { isMembersOnly, type SiteView } from '#domains/site/view'
import { env } from '#lib/env'
import { currentActor } from '#lib/http/current-request'
import { paths } from '#lib/paths'
import { joinWithOr } from '#lib/text/wording'
import { t } from '#lib/translation/t'

export const generateMetadata = (): Metadata => ({
  title: t('Privacy'),
  description: t('What we keep about you, how long and why, and who runs this site.'),
  alternates: { canonical: paths.privacy() },
})

export default async function PrivacyPage(): Promise<ReactNode> {
  const actor = await currentActor()
  const providers = env().signInProviders.map(({ name }) => name)
  const [site, texts, backups] = await Promise.all([
    currentSite(),
    getSiteTextsWithResolvedLinks(actor),
    getBackupStatus(actor),
  ])
  const email = site.contactEmail ? <ObfuscatedEmailAddress {...splitEmailAddress(site.contactEmail)} /> : null
  return (
    <Page>
      <PageHeader
        title={t('Privacy')}
        lead={t(
          'We keep only what a meetup needs, and only as long as it needs it. We don’t track you, load anything from other sites, or sell your data.',
        )}
      />
      <Section title={t('What others can see')}>
        <Prose>
          {isMembersOnly(site) ? <WhatMembersSee /> : <WhatAnyoneSees />}
          <p>
            {t(
              'If you’re signed in or have joined a board, having it on your screen during the event counts as taking part, even from home. People on the board then see your name. Organizers, moderators and hosts see that you came, and whether you used your link to the call. A discussion before the event shows your name too, but counts no attendance.',
            )}
          </p>
          <ul>
            <li>
              {t(
                'An event’s hosts see every guest’s name and RSVP status, how many people they bring, and who’s checked in.',
              )}
            </li>
            <li>
              {t(
                'Its moderators also see your answers to the event’s questions, and topics that wait for approval, unless the Chatham House Rule applies.',
              )}
            </li>
            <li>
              {t(
                'Organizers see all of this for every event, and so do programs they give an access token. No one else sees your email address.',
              )}
            </li>
          </ul>
          <p>{personalLinksText(site)}</p>
        </Prose>
      </Section>
      <Section title={t('What we delete automatically')}>
        <RetentionTable kept={retentionRules} />
        <p className="mt-4 text-fine text-muted">{t('We delete expired data once an hour.')}</p>
      </Section>
      <Section title={t('What stays until you delete it')}>
        <Prose>
          <RetainedDataList lasting={storedUntilDeletion()} />
          <p>
            {t('If you joined a board as a guest, your name can stay there until an organizer removes it.')}{' '}
            {email
              ? tRich('To ask for that, email {email}.', { email })
              : t('To ask for that, talk to the organizers.')}
          </p>
          <p>
            {t(
              'If you asked for emails about future events: your email address, when and where you subscribed, and the IP address you confirmed from. That’s our proof that you signed up. To unsubscribe, use the link in any of these emails or go to your settings. Once we delete that proof, we keep only a code made from your address, so you stay unsubscribed.',
            )}
          </p>
        </Prose>
      </Section>
      <Section title={t('What stays after you delete your account')}>
        <Prose>
          <RetainedDataList lasting={afterDeletion()} />
        </Prose>
      </Section>
      <Section title={t('Backups')}>
        <Prose>
          <BackupPrivacyText daily={backups.daily} bucketDays={backups.bucketDays} />
        </Prose>
      </Section>
      <Section title={t('Cookies')}>
        <CookieTable cookies={cookies()} />
        <p className="mt-4 text-fine text-muted">
          {t(
            'All of them are ours, only our server reads them, and the site needs every one. That’s why there’s no cookie banner.',
          )}
        </p>
      </Section>
      <Section title={t('On your device')}>
        <Prose>
          <p>
            {t(
              'What you type on a board, in notes or in a library page stays in your browser until it’s saved or discarded, so that a closed tab loses nothing. It expires after a week, or a day if you aren’t signed in, and your next visit then deletes it. “Sign out” and “I’m someone else” delete it at once, after asking.',
            )}{' '}
            {t('The same holds for a vote or rating that isn’t sent yet.')}
          </p>
        </Prose>
      </Section>
      <Section title={t('Email')}>
        <Prose>
          <p>
            {t(
              'Our mail server handles your email address and the full text of each email, and so does yours. The site doesn’t store that text. It writes each email when it sends it, and keeps only the delivery record listed above. Our emails don’t track whether you open them.',
            )}
          </p>
        </Prose>
      </Section>
      {providers.length > 0 ? (
        <Section title={t('Signing in with another account')}>
          <Prose>
            <p>
              {t(
                'If you sign in with {providers}, that service learns that you use this site, and tells us your name and email address. We keep nothing more than when you sign in by email.',
                { providers: joinWithOr(providers) },
              )}
            </p>
          </Prose>
        </Section>
      ) : null}
      <Section title={t('What you can do')}>
        <Prose>
          <p>
            {tRich(
              '<link>In your settings</link>, you can download everything we keep about you, correct it, or delete it. What you wrote together with others stays, without your name.',
              { link: <TextLink href={paths.settings()} /> },
            )}{' '}
            {email
              ? tRich('If something here is wrong, email {email}.', { email })
              : t('If something here is wrong, talk to the organizers.')}{' '}
            {t('You can also complain to the data protection authority where you live.')}
          </p>
        </Prose>
      </Section>
      {texts.privacy.markdown ? (
        <Section title={t('More from the organizers')}>
          <SiteMarkdown text={texts.privacy} />
        </Section>
      ) : null}
      <Section id="imprint" title={t('Who runs this site')}>
        {texts.imprint.markdown ? (
          <SiteMarkdown text={texts.imprint} />
        ) : (
          <Prose>
            <p>
              {tRich('The organizers of {community}.', { community: <bdi>{site.name}</bdi> })}
              {email ? null : ` ${t('They haven’t added a contact address yet, so talk to them at an event.')}`}
            </p>
          </Prose>
        )}
        {email ? <p className="mt-4">{tRich('Email {email}', { email })}</p> : null}
      </Section>
    </Page>
  )
}

const eventNotesText = () =>
  t(
    'Organizers can also share notes by link, without publishing them. Shared or published notes can name the owner of an action, even if the board’s notes are private.',
  )

function WhatAnyoneSees(): ReactNode {
  return (
    <p>
      {t(
        'Anyone can see our events, how many people are going, the names of those who chose to show theirs, the topics on each board without their authors, and the published notes. A board’s own notes are public too, unless the board says that only people who take part can read them. People on the same board can see your name there. If an event has private notes or the Chatham House Rule, only people who took part can see your name once it’s over. Under that rule, no one sees what you proposed, wrote, or voted for. Members can find you in the search only if you turn that on.',
      )}{' '}
      {t(
        'To read private notes, one also needs a seat, a check-in, a role or the room’s link, or to be let in by a reader.',
      )}{' '}
      {eventNotesText()}
    </p>
  )
}

function WhatMembersSee(): ReactNode {
  return (
    <>
      <p>
        {t(
          'This site is for members only. Without signing in, people see only its name, tagline, logo, contact address, and policies. The organizers decide who can join, and may admit everyone with an email address at certain domains.',
        )}
      </p>
      <p>
        {t(
          'Members can see our events, how many people are going, the names of those who chose to show theirs, the topics on each board without their authors, and the published notes. They can read a board’s own notes too, unless the board says that only people who take part can read them. People on the same board can see your name there. If an event has private notes or the Chatham House Rule, only people who took part can see your name once it’s over. Under that rule, no one sees what you proposed, wrote, or voted for. Members can find you in the search only if you turn that on.',
        )}{' '}
        {eventNotesText()}
      </p>
    </>
  )
}

function personalLinksText(site: SiteView): string {
  if (isMembersOnly(site))
    return t(
      'The links in your emails and calendar entries are personal, and work without signing in. Anyone who has one sees the event and your name, and can answer or join the call as you. The link to your RSVP also shows your email address, your answers, and the organizers’ messages to guests. No link shows your rating, your comment, or what you wrote anonymously.',
    )

  return t(
    'The links in your emails and calendar entries are personal. Anyone who has one can take part in that event as you, and sees your name, your votes while the board is open, and the board’s notes. The link to your RSVP also shows your email address, your answers, and the organizers’ messages to guests. No link shows your rating, your comment, or what you wrote anonymously.',
  )
}
