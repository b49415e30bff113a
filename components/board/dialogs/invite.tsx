'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { formatAdmissionCode, linkWithCode, withoutUrlScheme } from '#components/board/live/labels-and-formatting.ts'
import { CommandButton } from '#components/board/parts/command-button.tsx'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { QrCode } from '#components/ui/qr-code.tsx'
import { perLanguage } from '#lib/language'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { CopyLinkButton } from './copy-link-button.tsx'

const admissionTexts = perLanguage(() => ({
  guests: t('Anyone can join. All they need is a name.'),
  code: t('Anyone with the code or an RSVP can join.'),
  members: t('Only members can join.'),
  rsvps: t('Only people with an RSVP can join.'),
}))

/** The board's short link and QR code. Moderators also see the admission code and can lock the board. */
export function InviteDialogContent({ address, slug }: { address: string; slug: string }): ReactNode {
  const admission = useBoard((state) => state.view.settings.admission)
  const locked = useBoard((state) => state.view.locked)
  const code = useBoard((state) => state.me?.code)
  const moderator = useBoard(({ me, view }) => me?.moderator === true && view.stage !== 'closed')
  return (
    <>
      <p>
        {locked
          ? t('This board is locked, so no one new can join. Anyone can follow along.')
          : admissionTexts()[admission]}
      </p>
      <div className="invite">
        <QrCode
          text={linkWithCode(address, code)}
          label={t('QR code of {address}', { address: withoutUrlScheme(address) })}
          className="invite-qr"
        />
        <div className="grid content-center gap-4">
          <p>
            <span className="fact text-muted">{t('Link')}</span>
            <br />
            <a href={address} className="invite-address fact wrap-anywhere">
              {withoutUrlScheme(address)}
            </a>
          </p>
          {code ? (
            <p>
              <span className="fact text-muted">{t('Code')}</span>
              <br />
              <span className="invite-address fact">{formatAdmissionCode(code)}</span>
            </p>
          ) : null}
          <CopyLinkButton address={address} code={code} variant="secondary">
            {t('Copy link')}
          </CopyLinkButton>
          <p>
            <a href={paths.wallScreen(slug)} target="_blank" rel="noreferrer">
              {t('Open the big screen')}
            </a>
          </p>
        </div>
      </div>
      {moderator ? (
        <div className="flex flex-wrap gap-3">
          <CommandButton variant="secondary" place="invite" command={{ type: locked ? 'unlock-board' : 'lock-board' }}>
            {locked ? t('Unlock board') : t('Lock board')}
          </CommandButton>
          {code ? (
            <CommandButton variant="secondary" place="invite" command={{ type: 'renew-code' }}>
              {t('Change code')}
            </CommandButton>
          ) : null}
        </div>
      ) : null}
      <RefusalMessage place="invite" />
    </>
  )
}
