'use client'

import { type IconNode, Link as LinkIcon, Lock, LockOpen, MonitorUp, QrCode as QrCodeIcon, RefreshCw } from 'lucide'
import { type ReactNode, useState } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { useBoardEvent } from '#components/board/parts/event-context.tsx'
import { formatAdmissionCode, withoutUrlScheme } from '#components/board/parts/labels-and-formatting.ts'
import { openFailedRefusal } from '#components/board/parts/lazy-module-hook.ts'
import { CommandItem, MenuButton } from '#components/board/parts/menu-items.tsx'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { isModerator, takesChanges } from '#components/board/seat/people.ts'
import { Button, ButtonLink } from '#components/ui/button.tsx'
import { IconTile } from '#components/ui/date-and-icon-tiles.tsx'
import { QrCode } from '#components/ui/qr-code.tsx'
import { useIsMembersOnly } from '#components/ui/site-access.tsx'
import type { BoardView } from '#domains/board/view/view'
import { perLanguage } from '#lib/language'
import { paths } from '#lib/paths'
import { linkWithCode } from '#lib/text/room-link'
import { t } from '#lib/translation/t'
import { CopyLinkButton } from './copy-link-button.tsx'

const admissionTexts = perLanguage(() => ({
  guests: t('Anyone can join. All they need is a name.'),
  code: t('Anyone with the code or an RSVP can join.'),
  members: t('Only members can join.'),
  rsvps: t('Only people with an RSVP can join.'),
}))

const admissionTextsForMembers = perLanguage(() => ({
  ...admissionTexts(),
  guests: admissionTexts().members,
  code: t('Members with the code or an RSVP can join.'),
}))

function whoCanJoinText({ stage, locked, settings }: BoardView, membersOnly: boolean): string {
  if (stage === 'closed') return t('This board is closed.')
  if (!locked) return (membersOnly ? admissionTextsForMembers() : admissionTexts())[settings.admission]

  return membersOnly
    ? t('This board is locked, so no one new can join. Members can follow along.')
    : t('This board is locked, so no one new can join. Anyone can follow along.')
}

/** The board's link, wall and QR code. With `me.code`, they give out the room's link. Moderators can lock the board. */
export function ShareSheet(): ReactNode {
  const { joinAddress, mode, isDraft } = useBoardEvent()
  const membersOnly = useIsMembersOnly()
  const whoCanJoin = useBoard(({ view }) => whoCanJoinText(view, membersOnly))
  const code = useBoard(({ me }) => me?.code)
  const needsCode = useBoard(({ view }) => view.settings.admission === 'code')
  const opensNotes = useBoard(({ view }) => view.settings.notesHidden) && code !== undefined && !membersOnly
  const hint = opensNotes ? `${whoCanJoin} ${t('This link also opens the private notes.')}` : whoCanJoin
  const moderator = useBoard(isModerator)
  // People at a table scan the code from this screen.
  const leadsWithQrCode = mode !== 'online'
  const [showsQrCode, showQrCode] = useState(false)
  if (isDraft) return <PublishFirst />
  if (!joinAddress)
    return (
      <>
        <WallRow />
        <RefusalMessage place="invite" />
      </>
    )

  return (
    <>
      {leadsWithQrCode ? <AddressAndCode address={joinAddress} code={code} needsCode={needsCode} withQrCode /> : null}
      <ShareRow icon={LinkIcon} title={t('Link for the chat')} hint={hint}>
        <CopyLinkButton address={joinAddress} code={code} />
      </ShareRow>
      <WallRow />
      {!leadsWithQrCode && (showsQrCode || (needsCode && code)) ? (
        <AddressAndCode address={joinAddress} code={code} needsCode={needsCode} withQrCode={showsQrCode} />
      ) : null}
      <div className="menu-items">
        {leadsWithQrCode ? null : (
          <MenuButton icon={QrCodeIcon} onClick={() => showQrCode(!showsQrCode)}>
            {showsQrCode ? t('Hide QR code') : t('Show QR code')}
          </MenuButton>
        )}
        {moderator ? <AdmissionItems hasCode={code !== undefined} /> : null}
      </div>
      <RefusalMessage place="invite" />
    </>
  )
}

function PublishFirst(): ReactNode {
  const { id } = useBoardEvent()
  return (
    <>
      <p>{t('This event is a draft. Guests can’t join until it’s published.')}</p>
      <div>
        <ButtonLink href={paths.organizeEvent(id)}>{t('Manage event')}</ButtonLink>
      </div>
    </>
  )
}

type RowProps = { icon: IconNode; title: string; hint: string; children: ReactNode }

function ShareRow({ icon, title, hint, children }: RowProps): ReactNode {
  return (
    <div className="invite-row">
      <IconTile of={icon} />
      <div>
        <p className="font-semibold">{title}</p>
        <p className="fact text-muted">{hint}</p>
      </div>
      {children}
    </div>
  )
}

function WallRow(): ReactNode {
  const { slug, showPracticeWall } = useBoardEvent()
  const { store } = useBoardLive()
  const needsSignIn = useBoard((state) => isModerator(state) && state.view.settings.notesHidden) && !showPracticeWall
  const hints = [
    t('Share that tab. This one shows your votes and what’s hidden.'),
    needsSignIn && t('To show private takeaways on another computer, sign in there as a moderator.'),
  ]

  return (
    <ShareRow icon={MonitorUp} title={t('Screen for the call or the projector')} hint={hints.filter(Boolean).join(' ')}>
      {showPracticeWall ? (
        <Button onClick={() => void showPracticeWall().catch(() => store.refuse('invite', openFailedRefusal()))}>
          {t('Show the big screen')}
        </Button>
      ) : (
        <ButtonLink href={paths.wallScreenOfRoom(slug)} plain target="_blank" variant="secondary">
          {t('Open the big screen')}
        </ButtonLink>
      )}
    </ShareRow>
  )
}

type AddressProps = { address: string; code: string | undefined; needsCode: boolean; withQrCode: boolean }

function AddressAndCode({ address, code, needsCode, withQrCode }: AddressProps): ReactNode {
  const link = linkWithCode(address, code)
  // Where joining needs the code, the board has a field for it.
  const short = withoutUrlScheme(needsCode ? address : link)
  return (
    <div className="invite">
      {withQrCode ? (
        <QrCode text={link} label={t('QR code of {address}', { address: short })} className="invite-qr" />
      ) : null}
      <div>
        <p className="fact text-muted">{t('Link')}</p>
        <a href={link} className="invite-address">
          {withoutUrlScheme(address)}
          {code && !needsCode ? <span className="inline-block underline">#{code}</span> : null}
        </a>
        {needsCode && code ? (
          <>
            <p className="fact mt-3 text-muted">{t('Code')}</p>
            <p className="invite-address font-mono">{formatAdmissionCode(code)}</p>
          </>
        ) : null}
      </div>
    </div>
  )
}

/** These leave the dialog open, which shows their result. */
function AdmissionItems({ hasCode }: { hasCode: boolean }): ReactNode {
  const locked = useBoard(({ view }) => view.locked)
  const isOpen = useBoard(takesChanges)
  return (
    <>
      {isOpen ? (
        <CommandItem
          icon={locked ? LockOpen : Lock}
          place="invite"
          command={{ type: locked ? 'unlock-board' : 'lock-board' }}
        >
          {locked ? t('Unlock board') : t('Lock board')}
        </CommandItem>
      ) : null}
      {hasCode ? (
        <CommandItem icon={RefreshCw} place="invite" command={{ type: 'renew-code' }}>
          {t('Change code')}
        </CommandItem>
      ) : null}
    </>
  )
}
