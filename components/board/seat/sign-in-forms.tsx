'use client'

import { useRouter } from 'next/navigation'
import { type FormEvent, type ReactNode, useState, useTransition } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import type { Refusal } from '#components/board/live/command-outbox.ts'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { SendButton } from '#components/board/parts/send-button.tsx'
import { EmailLimitNote } from '#components/people/email-limit-note.tsx'
import { SignInCodeField } from '#components/people/sign-in-code-field.tsx'
import { Button } from '#components/ui/button.tsx'
import { EmailOutageNotice } from '#components/ui/email-outage.tsx'
import { TextInput } from '#components/ui/field.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import type { Id } from '#domains/board/model/state'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { requestSignInEmail, sendSignInCode } from './sign-in-requests.ts'
import { WhichVotesCount } from './which-votes-count.tsx'

export const signInPlace = 'sign-in'

type EmailFormProps = {
  email: string
  /** Where a sign-in on another page leads. */
  to: string
  onSent: (sent: { email: string; request: Id }) => void
  back: ReactNode
}

export function SignInEmailForm({ email, to, onSent, back }: EmailFormProps): ReactNode {
  const { store } = useBoardLive()
  const router = useRouter()
  const { busy, fieldErrors, submit } = useSignInForm(async (typed) => {
    const email = String(typed.get('email')).trim()
    const sent = await requestSignInEmail(email, to)
    if (!sent.ok) return sent.refusal

    store.announce(t('Check your email'))
    onSent({ email, request: sent.request })
    // The mail server may have begun to fail since the board was opened.
    router.refresh()
    return null
  })

  return (
    <form className="sign-in-form" noValidate onSubmit={submit}>
      <EmailOutageNotice forSignIn />
      <WhoCanStillJoin />
      <WhichVotesCount />
      <TextInput
        scope={signInPlace}
        name="email"
        type="email"
        label={t('Email')}
        hint={t('The one you saved your seat with')}
        autoComplete="email"
        autoFocus
        required
        defaultValue={email}
        errors={fieldErrors?.email}
      />
      {fieldErrors ? null : <RefusalMessage place={signInPlace} />}
      <div className="seat-buttons">
        <SendButton busy={busy}>{t('Email me a code')}</SendButton>
        {back}
      </div>
      <p className="text-fine text-muted">
        {tRich('This is the site’s usual <link>sign-in</link>. You stay signed in on this device.', {
          link: <a href={paths.signIn(to)} className="text-link" />,
        })}
      </p>
    </form>
  )
}

/** Says before any email is sent that a seat alone won't be enough. */
function WhoCanStillJoin(): ReactNode {
  const isClosed = useBoard(({ view }) => view.stage === 'closed')
  const isLockedOut = useBoard(({ view, me }) => view.locked && me === null)

  if (isClosed) return <Notice silent>{t('This board is closed. If you took part, sign in to go on here.')}</Notice>
  if (!isLockedOut) return null

  return <Notice silent>{t('The moderator locked this board. If you joined it before, sign in to go on here.')}</Notice>
}

type CodeFormProps = { email: string; request: Id; startOver: () => void; back: ReactNode }

export function SignInCodeForm({ email, request, startOver, back }: CodeFormProps): ReactNode {
  const { store } = useBoardLive()
  const router = useRouter()
  const [isLoadingBoard, loadBoard] = useTransition()
  // Set while the form asks for a name, which is sent with the same code.
  const [rightCode, setRightCode] = useState<string | null>(null)

  const { busy, fieldErrors, submit } = useSignInForm(async (typed) => {
    const name = String(typed.get('name') ?? '').trim()
    const code = rightCode ?? String(typed.get('code'))
    const outcome = await sendSignInCode({ request, code, ...(name && { name }) })
    if (outcome.ok) {
      // The server renders the page for the member, and `BoardProvider` goes on as them. Forms keep their text.
      loadBoard(() => router.refresh())
      return null
    }

    if (outcome.refusal.code === 'name-needed' && !rightCode) {
      setRightCode(code)
      return null
    }

    // The code of an earlier email can expire while the name is typed.
    if (outcome.refusal.code === 'wrong-code') setRightCode(null)
    if (outcome.refusal.code === 'sign-in-ended') startOver()
    return outcome.refusal
  }, isLoadingBoard)

  function askAgain(): void {
    store.clearRefusal(signInPlace)
    startOver()
  }

  return (
    <form className="sign-in-form" noValidate onSubmit={submit}>
      {rightCode ? (
        <TextInput
          scope={signInPlace}
          name="name"
          label={t('Your name')}
          hint={t('Others here see this name.')}
          autoComplete="name"
          autoFocus
          required
          errors={fieldErrors?.name}
        />
      ) : (
        <>
          <p>
            {tRich('We emailed {email}. Come back here and enter the code.', {
              email: <strong className="wrap-anywhere">{email}</strong>,
            })}
          </p>
          <EmailOutageNotice forSignIn />
          <SignInCodeField scope={signInPlace} autoFocus errors={fieldErrors?.code} />
        </>
      )}
      {fieldErrors ? null : <RefusalMessage place={signInPlace} />}
      <div className="seat-buttons">
        <SendButton busy={busy}>{t('Sign in')}</SendButton>
        {rightCode ? null : (
          <Button variant="quiet" onClick={askAgain}>
            {t('Get a new code')}
          </Button>
        )}
        {back}
      </div>
      {rightCode ? null : <EmailLimitNote />}
    </form>
  )
}

/** Sends a form once at a time, since each press costs an email or a try, and shows what `send` was refused with. */
function useSignInForm(send: (typed: FormData) => Promise<Refusal | null>, isWaiting = false) {
  const { store } = useBoardLive()
  const [isSending, setSending] = useState(false)
  const fieldErrors = useBoard(({ refusals }) => refusals[signInPlace]?.fields)
  const busy = isSending || isWaiting

  async function submit(event: FormEvent<HTMLFormElement>): Promise<void> {
    event.preventDefault()
    if (busy) return

    const form = event.currentTarget
    setSending(true)
    const refusal = await send(new FormData(form))
    setSending(false)
    if (!refusal) return store.clearRefusal(signInPlace)

    store.refuse(signInPlace, refusal)
    const [field] = Object.keys(refusal.fields ?? {})
    if (field) form.querySelector<HTMLInputElement>(`[name=${field}]`)?.focus()
  }

  return { busy, fieldErrors, submit: (event: FormEvent<HTMLFormElement>) => void submit(event) }
}
