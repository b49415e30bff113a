import type { MailTemplates } from '#domains/mail/payload-and-template-types'
import { isolateBidi, type MailBlock, organizerFooter, renderMail } from '#domains/mail/render-html-and-text'
import { findAddressChange } from '#domains/people/account/email-change'
import {
  type AddressSide,
  emailChangeTokenScope,
  isConfirmedByBothAddresses,
  isEmailChangePending,
} from '#domains/people/account/rules-email-change'
import { isSignInRequestOpen, signInTokenScope } from '#domains/people/person/rules'
import { findPerson, findPersonByEmail, findSignInRequest } from '#domains/people/person/store'
import { isBlocked } from '#domains/people/person/store-blocks'
import { getSite, getSiteTexts } from '#domains/site/queries'
import { isMembersOnly } from '#domains/site/view'
import { signInCodeFor } from '#lib/auth/sign-in-code'
import { makeToken } from '#lib/auth/token'
import { db } from '#lib/db/client'
import type { AddressChange } from '#lib/db/generated/client'
import { env } from '#lib/env'
import { paths } from '#lib/paths'
import { joinWithAnd } from '#lib/text/wording'
import { t } from '#lib/translation/t'

type Kinds = 'sign-in' | 'farewell' | 'role-changed' | 'handed-over' | 'address-from' | 'address-to' | 'address-changed'

const addressLink = (change: AddressChange, side: AddressSide) =>
  env().siteUrl + paths.addressChange(makeToken(change.id, change.expiresAt, emailChangeTokenScope(change, side)))

const findChangeIfOpen = async (changeId: string) => {
  const change = await findAddressChange(db(), changeId)
  return change && isEmailChangePending(change, new Date()) ? change : null
}

const becauseEmailEntered = () => t('You got this email because someone entered your email address on our site.')
const becauseHasAccount = () => t('You got this email because you have an account with us.')

async function creditsReminder(): Promise<MailBlock[]> {
  const { credits } = await getSiteTexts()
  if (!credits.markdown) return []

  return [{ text: t('“Who runs this” stays as it is. Check it in Site settings.') }]
}

async function comingBackText(email: string, membersOnly: boolean): Promise<string> {
  if (await isBlocked(db(), email)) return t('Your email address stays blocked. For that, we keep a code made from it.')

  return membersOnly
    ? t('To come back, ask an organizer. If you unsubscribed from our emails, that still holds.')
    : t('You’re welcome back anytime. You’d be starting fresh. If you unsubscribed from our emails, that still holds.')
}

function stoppedTokensNote(names: readonly string[]): MailBlock[] {
  if (names.length === 0) return []

  const text = t('Their access tokens have stopped: {names}. Create new ones for the programs you still use.', {
    names: joinWithAnd(names.map(isolateBidi)),
  })
  return [{ text, links: [{ label: t('Integrations'), url: env().siteUrl + paths.organizeIntegrations() }] }]
}

export const peopleMails: Pick<MailTemplates, Kinds> = {
  'sign-in': async ({ requestId }) => {
    const request = await findSignInRequest(requestId)
    if (!request || !isSignInRequestOpen(request, new Date())) return null
    const site = await getSite()
    const link = env().siteUrl + paths.signInLink(makeToken(request.id, request.expiresAt, signInTokenScope(request)))
    return renderMail(
      t('Sign in to {community}', { community: isolateBidi(site.name) }),
      site,
      [
        { text: t('Here’s your sign-in code.') },
        { code: signInCodeFor(request.id) },
        { text: t('Enter it where you asked for it, or use this link.') },
        { link: { label: t('Sign in'), url: link } },
        {
          small: t(
            'The link and the code work for 10 minutes. Not you? Ignore this email. No one can sign in without it.',
          ),
        },
      ],
      becauseEmailEntered(),
    )
  },
  'address-from': async ({ changeId }) => {
    const change = await findChangeIfOpen(changeId)
    if (!change) return null
    const site = await getSite()
    if (change.oldIsGone)
      return renderMail(
        t('Your email address is about to change: {community}', { community: isolateBidi(site.name) }),
        site,
        [
          {
            text: t('Someone signed in as you says that this mailbox is gone, and wants to use {email} instead.', {
              email: change.newEmail,
            }),
          },
          { text: t('Not you? You have three days to stop it. That also signs them out.') },
          { link: { label: t('Review or stop it'), url: addressLink(change, 'old') } },
        ],
        becauseHasAccount(),
      )
    return renderMail(
      t('Confirm your email change: {community}', { community: isolateBidi(site.name) }),
      site,
      [
        {
          text: t('Someone signed in as you wants to change your email address to {email}.', {
            email: change.newEmail,
          }),
        },
        { text: t('Nothing changes until you confirm from both addresses. We emailed the new one too.') },
        { link: { label: t('Review and confirm'), url: addressLink(change, 'old') } },
        {
          small: t(
            'This link works for 24 hours. Not you? Open it and choose No, then sign out everywhere in Settings.',
          ),
        },
      ],
      becauseHasAccount(),
    )
  },
  'address-to': async ({ changeId }) => {
    const change = await findChangeIfOpen(changeId)
    if (!change) return null
    const site = await getSite()
    return renderMail(
      t('Confirm your new email address: {community}', { community: isolateBidi(site.name) }),
      site,
      [
        {
          text: t('Someone with an account at {community} wants to use this email address.', {
            community: isolateBidi(site.name),
          }),
        },
        ...(site.contactEmail === change.oldEmail
          ? [{ text: t('It also becomes the site’s contact address, which everyone can see.') }]
          : []),
        { link: { label: t('Review and confirm'), url: addressLink(change, 'new') } },
        { small: t('This link works for 24 hours. Not you? Ignore this email, and nothing changes.') },
      ],
      becauseEmailEntered(),
    )
  },
  'address-changed': async ({ changeId }, to) => {
    const change = await findAddressChange(db(), changeId)
    if (!change) return null
    const site = await getSite()
    const isDone = isConfirmedByBothAddresses(change)
    // Without the old mailbox, the result comes days after the last click, so the new address is told.
    if (to === change.newEmail)
      return renderMail(
        isDone
          ? t('Your email address has changed: {community}', { community: isolateBidi(site.name) })
          : t('Your email address didn’t change: {community}', { community: isolateBidi(site.name) }),
        site,
        [
          {
            text: isDone
              ? t('From now on, sign in with this address.')
              : t(
                  'We couldn’t finish the change. That happens if you sign out meanwhile, or if this address gets an account of its own.',
                ),
          },
          { link: { label: t('Open Settings'), url: env().siteUrl + paths.settings() } },
        ],
        becauseHasAccount(),
      )
    if (!isDone) return null
    return renderMail(
      t('Your email address has changed: {community}', { community: isolateBidi(site.name) }),
      site,
      [
        { text: t('Your account has a new email address. You can’t sign in with this one anymore.') },
        {
          text: t(
            'Links in earlier emails to this address no longer work, except to unsubscribe. Other browsers were signed out.',
          ),
        },
        {
          small: site.contactEmail
            ? t('Not you? Please write to {email} right away.', { email: site.contactEmail })
            : t('Not you? Please tell an organizer right away.'),
        },
      ],
      t('You got this email because this was the email address of your account.'),
    )
  },
  'handed-over': async ({ fromId, stoppedTokens = [] }, to) => {
    const successor = await findPersonByEmail(db(), to)
    if (successor?.role !== 'organizer' || successor.removedAt) return null
    const site = await getSite()
    const from = (await findPerson(db(), fromId))?.name
    return renderMail(
      t('You’re taking over: {community}', { community: isolateBidi(site.name) }),
      site,
      [
        {
          text: from
            ? t(
                '{name} has left the organizers, and you’re taking over. You’ll get the calendar invites for their events.',
                { name: isolateBidi(from) },
              )
            : t(
                'An organizer has left the organizers, and you’re taking over. You’ll get the calendar invites for their events.',
              ),
        },
        { text: t('Upcoming events say “Hosted by {hosts}”.', { hosts: isolateBidi(site.hosts || site.name) }) },
        {
          text: site.contactEmail
            ? t('The contact address is {email}. Everyone can see it, and replies go there.', {
                email: site.contactEmail,
              })
            : t('The site has no contact address.'),
        },
        ...(await creditsReminder()),
        ...stoppedTokensNote(stoppedTokens),
        { link: { label: t('Review settings'), url: env().siteUrl + paths.organizeSettings() } },
      ],
      organizerFooter(),
    )
  },
  'role-changed': async ({ role }, to) => {
    const person = await findPersonByEmail(db(), to)
    if (!person || person.removedAt || person.role !== role) return null
    const site = await getSite()
    const home = env().siteUrl
    return role === 'organizer'
      ? renderMail(
          t('You’re an organizer now: {community}', { community: isolateBidi(site.name) }),
          site,
          [
            { text: t('You’re an organizer now. You can plan events, publish notes, and help members.') },
            { link: { label: t('Open Organize'), url: home + paths.organize() } },
            { small: t('Didn’t expect this? Reply to this email.'), asksForReply: true },
          ],
          organizerFooter(),
        )
      : renderMail(
          t('You’re no longer an organizer: {community}', { community: isolateBidi(site.name) }),
          site,
          [
            { text: t('You’re no longer an organizer. You’re still a member, and you keep your RSVPs.') },
            { link: { label: t('See upcoming events'), url: home + paths.events() } },
          ],
          t('You got this email because you were an organizer.'),
        )
  },
  farewell: async (_payload, to) => {
    const site = await getSite()
    return renderMail(
      t('Your data is deleted: {community}', { community: isolateBidi(site.name) }),
      site,
      [
        { text: t('We deleted your account, your name, and your email address. This is our last email.') },
        {
          text: t(
            'What you wrote on boards stays there without your name, unless you chose to delete it. Meeting notes keep your name where someone typed it. To have that removed, ask an organizer.',
          ),
        },
        { text: t('Reports you sent stay with the organizers, without your email address.') },
        { small: await comingBackText(to, isMembersOnly(site)) },
      ],
      t('You got this email because you or an organizer deleted your data.'),
    )
  },
}
