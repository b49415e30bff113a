import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'

/** A phone's network between a browser and a site on this machine. */
export type Relay = {
  url: string
  /** Open event streams go silent without an error, as they may while a phone is locked. */
  stall(): void
  /** Ends all connections and refuses new ones, until `mend`. The browser gets no `offline` event. */
  cut(): void
  mend(): void
  /** Requests still reach the site, but its answers wait until the returned function is called. */
  holdAnswers(): () => void
  close(): void
}

/** Starts a relay to a port of 127.0.0.1. */
export async function startRelay(port: number): Promise<Relay> {
  const lines = new Set<{ browser: Socket; site: Socket; streams: boolean }>()
  let isCut = false
  let holdsAnswers = false
  const server = createServer((browser) => {
    if (isCut) return void browser.destroy()
    const site = connect(port, '127.0.0.1')
    const line = { browser, site, streams: false }
    lines.add(line)
    browser.on('data', (bytes) => {
      line.streams ||= /^GET \S+\/stream\b/.test(bytes.toString('latin1'))
    })
    browser.pipe(site).pipe(browser)
    if (holdsAnswers) site.pause()
    for (const end of [browser, site]) end.on('error', () => browser.destroy())
    browser.on('close', () => {
      site.destroy()
      lines.delete(line)
    })
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const cut = (): void => {
    isCut = true
    for (const { browser } of lines) browser.destroy()
  }
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    stall(): void {
      for (const { browser, site, streams } of lines) if (streams) site.unpipe(browser)
    },
    cut,
    mend(): void {
      isCut = false
    },
    holdAnswers(): () => void {
      holdsAnswers = true
      for (const { site } of lines) site.pause()

      return () => {
        holdsAnswers = false
        for (const { site } of lines) site.resume()
      }
    },
    close(): void {
      cut()
      server.close()
    },
  }
}
