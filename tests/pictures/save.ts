import { join } from 'node:path'
import type { Locator, Page } from '@playwright/test'
import sharp from 'sharp'
import { root } from '#lib/cli/command/data-folder'

export const folder = join(root, 'docs', 'pictures')

/** A picture of this width can still be read on a phone. */
export const narrow = 600

/** Saves a screenshot, and returns its file. A palette keeps it small. */
export async function savePicture(name: string, picture: Buffer, colors = 128): Promise<string> {
  const path = join(folder, `${name}.png`)
  await sharp(picture).png({ palette: true, colors, dither: 0 }).toFile(path)
  return path
}

/** Takes the top of the page's content, without the site's header and footer. */
export async function takeTop(page: Page, name: string, maxHeight: number): Promise<string> {
  const main = await page.locator('main').boundingBox()
  if (!main) throw new Error(`The page for ${name} has no content.`)
  return savePicture(name, await page.screenshot({ clip: { ...main, height: Math.min(main.height, maxHeight) } }))
}

/** Takes the page from the top of `first` to the bottom of `last`, so that a picture shows only the control that it is about. */
export async function takePart(name: string, first: Locator, last = first): Promise<string> {
  const page = first.page()
  const [top, bottom] = [await first.first().boundingBox(), await last.first().boundingBox()]
  if (!top || !bottom) throw new Error(`The page for ${name} lacks its control.`)

  const margin = 10
  const clip = { x: 0, y: top.y - margin, width: narrow, height: bottom.y + bottom.height - top.y + 2 * margin }
  return savePicture(name, await page.screenshot({ clip, animations: 'disabled' }))
}
