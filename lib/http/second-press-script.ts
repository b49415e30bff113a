import { t } from '#lib/translation/t'

type Options = { waitMs: number } & Record<'slowText' | 'offlineText' | 'lostText' | 'emailText', string>

/**
 * The script that guards forms on a bad connection. A form ignores a second, unchanged submit while the first is on its
 * way, and stays on its page while offline. It is inline, because such a connection may not have loaded the other scripts.
 */
export function secondPressScript(): string {
  const options: Options = {
    waitMs: 20_000,
    slowText: t('This is taking long. Check your connection, and try again.'),
    offlineText: t('We couldn’t connect, so nothing was saved. Check your connection, and try again.'),
    lostText: t('We got no answer, so this may not have been saved. Check your connection, and try again.'),
    emailText: t('If you get several emails, use the newest.'),
  }

  return `(${guardForms})(${JSON.stringify(options).replaceAll('<', '\\u003c')})`
}

/** Browsers get this function's source, so it must use nothing from outside. */
function guardForms({ waitMs, slowText, offlineText, lostText, emailText }: Options): void {
  type Press = { form: HTMLFormElement; content: string; at: number }

  const lastPresses = new WeakMap<HTMLFormElement, Press>()
  let latest: Press | undefined
  /** The press whose answer will replace the page. There is only one, since a browser drops an earlier request. */
  let loading: Press | undefined
  let lastNavigation: NavigateEvent | undefined
  let hasJustConnected = false

  addEventListener('submit', ignoreIfRepeated, true)
  addEventListener('submit', holdIfOffline, true)
  // Without `capture`, this comes after React, which prevents the default for a server action.
  addEventListener('submit', notePageLoad)
  addEventListener('pageshow', ({ persisted }) => {
    if (persisted) forgetPageLoad()
  })
  // From components/ui/form/survive-lost-answer.ts.
  addEventListener('answer-lost', () => showFailure(lostText))
  // Older browsers don't tell of Stop.
  window.navigation?.addEventListener('navigate', watchForStop)

  function ignoreIfRepeated(event: SubmitEvent): void {
    const form = event.target as HTMLFormElement
    const press = { form, content: contentOf(form, event.submitter), at: Date.now() }
    const last = lastPresses.get(form)

    if (last && isOnItsWay(last) && !takesLong(last) && last.content === press.content) {
      event.preventDefault()
      event.stopImmediatePropagation()
      return
    }

    lastPresses.set(form, press)
    latest = press
    showNotice(
      form.hasAttribute('data-sends-email') ? `${slowText} ${emailText}` : slowText,
      () => isOnItsWay(press),
      () => takesLong(press),
    )
  }

  /** Leaves out forms without an `action`, such as the board's, which have their own ways to wait for a connection. */
  function holdIfOffline(event: SubmitEvent): void {
    const form = event.target as HTMLFormElement
    if (navigator.onLine || hasJustConnected || !form.hasAttribute('action')) return

    event.preventDefault()
    event.stopImmediatePropagation()

    // A browser that calls itself offline may still reach the site, such as one on the same computer.
    fetch('/favicon.svg', { method: 'HEAD', cache: 'no-store' }).then(
      () => {
        hasJustConnected = true
        form.requestSubmit(event.submitter)
        hasJustConnected = false
      },
      () => showFailure(offlineText),
    )
  }

  function notePageLoad(event: SubmitEvent): void {
    const form = event.target as HTMLFormElement
    if (event.defaultPrevented || form.hasAttribute('target')) return

    loading = form.getAttribute('method')?.toLowerCase() === 'post' ? latest : undefined
  }

  /** A newer press or a change to the history aborts a navigation too. It is Stop only if neither follows. */
  function watchForStop(navigation: NavigateEvent): void {
    const press = loading
    lastNavigation = navigation

    navigation.signal.addEventListener('abort', () =>
      setTimeout(() => {
        if (loading === press && lastNavigation === navigation && !navigation.destination.sameDocument) forgetPageLoad()
      }),
    )
  }

  function forgetPageLoad(): void {
    loading = undefined
    dispatchEvent(new Event('form-stopped'))
  }

  function isOnItsWay(press: Press): boolean {
    const { form } = press
    if (!form.isConnected || lastPresses.get(form) !== press) return false

    return press === loading || form.querySelector('[data-action-pending]') !== null
  }

  function takesLong({ at }: Press): boolean {
    return Date.now() - at >= waitMs
  }

  /** What the form sends. With an emailed code only its digits count, since the first request uses the code up. */
  function contentOf(form: HTMLFormElement, button: HTMLElement | null): string {
    const code = form.querySelector<HTMLInputElement>('[data-emailed-code]')
    if (code) return code.value.normalize('NFKC').replace(/\s/g, '')

    return JSON.stringify([...new FormData(form, button)], (_, value) =>
      value instanceof File ? [value.name, value.size] : value,
    )
  }

  /** The notice stays until the next press, or until its form has left the page. */
  function showFailure(text: string): void {
    const press = latest
    showNotice(text, () => press === latest && press?.form.isConnected === true)
  }

  function showNotice(text: string, stillHolds: () => boolean, isDue = () => true): void {
    const notice = document.createElement('p')
    notice.className = 'form-notice'
    notice.setAttribute('role', 'alert')
    notice.textContent = text

    const timer = setInterval(() => {
      if (!stillHolds()) {
        clearInterval(timer)
        notice.remove()
      } else if (isDue() && !notice.isConnected)
        (document.querySelector('dialog[open]') ?? document.body).append(notice)
    }, 250)
  }
}
